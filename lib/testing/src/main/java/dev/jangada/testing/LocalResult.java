package dev.jangada.testing;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The output and counters of a {@link LocalRun}. The bytes equal those of the same job with one reduce task. Immutable.
 */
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

    /**
     * Returns the lines of the output. They are sorted by key if the job ends with a grouping. For binary output, use
     * {@link #bytes()}.
     *
     * @return the lines without their terminators; named outputs are concatenated in name order
     */
    public List<String> output() {
        return lines(bytes);
    }

    /**
     * Returns the lines of each named output.
     *
     * @return a map from output name to lines, which is empty if the job has no named outputs
     */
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

    /**
     * Returns the bytes of the output.
     *
     * @return a new array
     */
    public byte[] bytes() {
        return bytes.clone();
    }

    /**
     * Returns the job's own counters.
     *
     * @return a map from counter name to value
     */
    public SortedMap<String, Long> counters() {
        return counters;
    }
}
