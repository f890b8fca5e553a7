package dev.jangada.testing;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Holds what a program has put out in a {@link LocalRun}: the same bytes as those of a job with one reduce task. Immutable. */
public final class LocalResult {
    private final byte[] bytes;
    private final SortedMap<String, List<String>> outputs;
    private final SortedMap<String, Long> counters;

    private LocalResult(byte[] bytes, SortedMap<String, List<String>> outputs, SortedMap<String, Long> counters) {
        this.bytes = bytes;
        this.outputs = Collections.unmodifiableSortedMap(outputs);
        this.counters = Collections.unmodifiableSortedMap(counters);
    }

    static LocalResult of(Interpreter.Outcome outcome, List<String> names) {
        if (outcome.formattedFile().isPresent()) {
            return new LocalResult(outcome.formattedFile().get().toByteArray(), new TreeMap<>(), outcome.counters());
        }
        SortedMap<String, ByteArrayOutputStream> outputs = new TreeMap<>();
        names.forEach(name -> outputs.put(name, new ByteArrayOutputStream()));
        for (OutputRecord written : outcome.records()) {
            outputs.computeIfAbsent(written.output(), absent -> new ByteArrayOutputStream())
                    .writeBytes(written.bytes().toByteArray());
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        SortedMap<String, List<String>> lines = new TreeMap<>();
        outputs.forEach((name, bytes) -> {
            all.writeBytes(bytes.toByteArray());
            if (!name.isEmpty()) {
                lines.put(name, lines(bytes.toByteArray()));
            }
        });
        return new LocalResult(all.toByteArray(), lines, outcome.counters());
    }

    /** The lines of the output, sorted by key if the program has grouped; for {@code writeRaw()} see {@link #bytes()}. */
    public List<String> output() {
        return lines(bytes);
    }

    /** The lines of each output that the program names, by its name. */
    public SortedMap<String, List<String>> outputs() {
        return outputs;
    }

    private static List<String> lines(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.isEmpty()) {
            return List.of();
        }
        String[] lines = (text.endsWith("\n") ? text.substring(0, text.length() - 1) : text).split("\n", -1);
        return Collections.unmodifiableList(Arrays.asList(lines));
    }

    /** A copy of the bytes of the output. */
    public byte[] bytes() {
        return bytes.clone();
    }

    /** What the program has counted, by name. */
    public SortedMap<String, Long> counters() {
        return counters;
    }
}
