package dev.jangada.pipe;

import dev.jangada.api.Command;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the records of a task through one run of a command, which starts with the first record. Owned by the task's
 * thread.
 *
 * @param <T> the input record type
 * @param <R> the output record type
 */
public final class PipeOperator<T, R> implements Operator<T, R> {
    private final Supplier<Command> command;
    private final LineWriter<T> writer;
    private final Function<Utf8, R> parser;

    @SuppressWarnings("NullAway.Init") // Set by open.
    private Collector<R> out;

    private @Nullable RunningCommand running;

    /** Converts a record to a line of input. */
    @FunctionalInterface
    public interface LineWriter<T> {
        /** Appends the line, including its line feed. */
        void write(T record, ByteSink line) throws FormatException;
    }

    /** Creates an operator. {@code command} is called in the task, when the first record arrives. */
    public PipeOperator(Supplier<Command> command, LineWriter<T> writer, Function<Utf8, R> parser) {
        this.parser = parser;
        this.command = command;
        this.writer = writer;
    }

    @Override
    public void open(TaskContext context, Collector<R> collector) {
        out = collector;
    }

    @Override
    public void accept(T record) throws InterruptedException {
        if (running == null) {
            running = RunningCommand.start(
                    command.get(), CommandScope.current().inputs(), line -> out.emit(parser.apply(line)));
        }
        try {
            writer.write(record, running.input());
        } catch (FormatException e) {
            throw CommandException.permanent("a record cannot be passed to the command as a line: " + e.getMessage());
        }
        running.sendIfFull();
    }

    @Override
    public void finish() throws InterruptedException {
        if (running != null) {
            running.finish(out.context());
        }
    }

    @Override
    public void close() {
        if (running != null) {
            running.close();
        }
    }
}
