package dev.jangada.scripts.streaming;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.jangada.api.Command;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.internal.codec.HashedBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.pipe.CommandException;
import dev.jangada.pipe.CommandScope;
import dev.jangada.pipe.RunningCommand;
import dev.jangada.planner.check.CombinerCheck;
import dev.jangada.scripts.json.JsonStrings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Buffers the lines of a mapper, and passes each full buffer through a combiner in the order of its keys. Owned by the
 * task's thread.
 */
final class CombinerOperator implements Operator<Utf8, Utf8> {
    private static final int MAX_BUFFER_BYTES = 16 << 20;

    /** The heap that the objects of one key take. */
    private static final int KEY_OVERHEAD_BYTES = 160;

    private static final int MAX_CHECKED_BYTES = 64 << 10;
    private static final int MAX_CHECKED_LINES = 16;

    /** A command that draws random numbers does not repeat a disagreement this often. */
    private static final int REPETITIONS = 4;

    private final Command command;
    private final KeyFields fields;
    private final Map<HashedBytes, ByteSink> linesByKey = new HashMap<>();
    private long bufferedBytes;
    private boolean needsCheck;

    @SuppressWarnings("NullAway.Init") // Set by open.
    private Collector<Utf8> out;

    /**
     * Creates an operator. Only a combiner that is also the reducer can be checked, because a reducer may have effects.
     */
    CombinerOperator(Command command, KeyFields fields, boolean isChecked) {
        this.needsCheck = isChecked;
        this.command = command;
        this.fields = fields;
    }

    @Override
    public void open(TaskContext context, Collector<Utf8> collector) {
        out = collector;
    }

    @Override
    public void accept(Utf8 line) throws InterruptedException {
        int keyLength = fields.keyLength(line);
        Utf8 key = fields.shuffledKey(line, keyLength);
        ByteSink lines = linesByKey.get(new HashedBytes(key));
        if (lines == null) {
            lines = new ByteSink(line.length() + 2);
            linesByKey.put(new HashedBytes(key.copy()), lines);
            bufferedBytes += KEY_OVERHEAD_BYTES + key.length();
        }
        fields.join(key, fields.isCustom() ? line : line.slice(keyLength), true, lines);
        lines.write((byte) '\n');
        bufferedBytes += line.length() + 2;
        if (bufferedBytes >= MAX_BUFFER_BYTES) {
            finish();
        }
    }

    @Override
    public void finish() throws InterruptedException {
        if (linesByKey.isEmpty()) {
            return;
        }
        run(new TreeMap<>(linesByKey).values().stream().map(JsonStrings::view).toList(), out::emit, out.context());
        if (needsCheck) {
            needsCheck = false;
            check(JsonStrings.view(Collections.max(linesByKey.values(), Comparator.comparingInt(ByteSink::length))));
        }
        linesByKey.clear();
        bufferedBytes = 0;
    }

    private void run(List<Utf8> blocks, Consumer<Utf8> lines, TaskContext context) throws InterruptedException {
        try (RunningCommand running = RunningCommand.start(
                HadoopVariables.forTask(command, true),
                CommandScope.current().inputs(),
                printed -> lines.accept(Lines.withoutCr(printed)))) {
            for (Utf8 block : blocks) {
                JsonStrings.append(block, running.input());
                running.sendIfFull();
            }
            running.finish(context);
        }
    }

    /** Compares the result for the first lines of a key with the result when two tasks have combined them. */
    private void check(Utf8 block) throws InterruptedException {
        String text =
                block.slice(0, Math.min(block.length(), MAX_CHECKED_BYTES)).toString(ISO_8859_1);
        List<String> lines = Stream.of(
                        text.substring(0, text.lastIndexOf('\n') + 1).split("(?<=\n)"))
                .limit(MAX_CHECKED_LINES)
                .toList();
        List<String> reversed = new ArrayList<>(lines);
        Collections.reverse(reversed);
        Set<List<List<?>>> outcomes = new HashSet<>();
        try {
            for (int i = 0; i < REPETITIONS; i++) {
                List<String> plain = output(lines);
                List<String> parts = output(lines.subList(0, lines.size() - 1));
                parts.addAll(output(lines.subList(lines.size() - 1, lines.size())));
                List<String> combined = output(parts);
                outcomes.add(List.of(plain, combined));
                if (outcomes.size() > 1
                        || CombinerCheck.agree(plain, combined, lines)
                        || !CombinerCheck.agree(plain, output(reversed), lines)) {
                    return;
                }
            }
        } catch (CommandException | NoSuchElementException e) {
            return; // The job itself does not need this run, or its output is too large to compare.
        }
        throw CommandException.permanent(CombinerCheck.message(
                        "the combiner changes the result of the reducer",
                        lines,
                        outcomes.iterator().next())
                + " (check " + Check.COMBINER + ")");
    }

    private List<String> output(List<String> lines) throws InterruptedException {
        List<String> output = new ArrayList<>();
        if (!lines.isEmpty()) {
            run(
                    List.of(Utf8.wrap(String.join("", lines).getBytes(ISO_8859_1))),
                    line -> output.add(line.toString(ISO_8859_1) + "\n"),
                    CombinerCheck.NO_CONTEXT);
        }
        return output;
    }
}
