package dev.jangada.scripts.streaming;

import dev.jangada.api.Command;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.pipe.CommandScope;
import dev.jangada.pipe.DataChannels;
import dev.jangada.pipe.RunningCommand;
import dev.jangada.scripts.json.JsonText;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Buffers the lines of a mapper, and passes each full buffer through a combiner in the order of its keys. Owned by the
 * task's thread.
 */
final class CombinerOperator implements Operator<Utf8, Utf8> {
    private static final int MAX_BUFFER_BYTES = 16 << 20;

    /** The heap that the objects of one key take. */
    private static final int KEY_OVERHEAD_BYTES = 160;

    private final Command command;
    private final KeyFields fields;
    private final Map<Utf8, ByteSink> linesByKey = new HashMap<>();
    private long bufferedBytes;

    @SuppressWarnings("NullAway.Init") // Set by open.
    private Collector<Utf8> out;

    CombinerOperator(Command command, KeyFields fields) {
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
        ByteSink lines = linesByKey.get(key);
        if (lines == null) {
            lines = new ByteSink(line.length() + 2);
            linesByKey.put(key.copy(), lines);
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
        try (RunningCommand running = RunningCommand.start(
                HadoopVariables.forTask(command, true),
                DataChannels.STANDARD,
                CommandScope.current().inputs(),
                printed -> out.emit(Lines.withoutCr(printed)))) {
            for (ByteSink lines : new TreeMap<>(linesByKey).values()) {
                JsonText.append(JsonText.view(lines), running.input());
                running.sendIfFull();
            }
            running.finish(out.context());
        }
        linesByKey.clear();
        bufferedBytes = 0;
    }
}
