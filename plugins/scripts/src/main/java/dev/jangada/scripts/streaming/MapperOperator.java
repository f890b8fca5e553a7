package dev.jangada.scripts.streaming;

import dev.jangada.api.Command;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.pipe.CommandScope;
import dev.jangada.pipe.CommandSeries;
import dev.jangada.pipe.RunningCommand;
import dev.jangada.scripts.json.JsonStrings;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a mapper once for each file of a task, because scripts choose their work by {@code mapreduce_map_input_file}.
 * Owned by the task's thread.
 */
final class MapperOperator implements Operator<Utf8, Utf8> {
    private final Command command;
    private final CommandSeries series = new CommandSeries();
    private final Iterator<CommandScope.Input> inputs =
            CommandScope.current().inputs().iterator();

    @SuppressWarnings("NullAway.Init") // Set by open.
    private Collector<Utf8> out;

    private @Nullable RunningCommand running;
    private String file = "";

    MapperOperator(Command command) {
        this.command = HadoopVariables.forTask(command, true);
    }

    @Override
    public void open(TaskContext context, Collector<Utf8> collector) {
        out = collector;
    }

    @Override
    public void accept(Utf8 line) throws InterruptedException {
        String current = out.context().file();
        if (running == null || !current.equals(file)) {
            finish();
            closeCommand();
            file = current;
            CommandScope.Input input = nextInput();
            running = series.start(
                    HadoopVariables.forInput(command, input),
                    List.of(input),
                    printed -> out.emit(Lines.withoutCr(printed)));
        }
        JsonStrings.append(Lines.withoutCr(line), running.input());
        running.input().write((byte) '\n');
        running.sendIfFull();
    }

    /** Passes over the ranges in which no record starts. Outside a worker, only the name of a file is known. */
    private CommandScope.Input nextInput() {
        while (inputs.hasNext()) {
            CommandScope.Input input = inputs.next();
            if (input.name().equals(file)) {
                return input;
            }
        }
        return new CommandScope.Input(file, file, 0, 0, true);
    }

    @Override
    public void finish() throws InterruptedException {
        if (running != null) {
            running.finish(out.context());
        }
    }

    @Override
    public void close() {
        try (series) {
            closeCommand();
        }
    }

    private void closeCommand() {
        if (running != null) {
            running.close();
            running = null;
        }
    }
}
