package dev.jangada.testing;

import dev.jangada.common.OutputNames;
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
    private final WrittenOutputs written;
    private final SortedMap<String, List<String>> outputs;
    private final SortedMap<String, Long> counters;

    private LocalResult(
            byte[] bytes,
            SortedMap<String, List<String>> outputs,
            SortedMap<String, Long> counters,
            WrittenOutputs written) {
        this.bytes = bytes;
        this.written = written;
        this.outputs = Collections.unmodifiableSortedMap(outputs);
        this.counters = Collections.unmodifiableSortedMap(counters);
    }

    static LocalResult of(Interpreter.Outcome outcome, List<String> names) {
        SortedMap<String, ByteArrayOutputStream> outputs = new TreeMap<>();
        names.forEach(name -> outputs.put(name, new ByteArrayOutputStream()));
        for (OutputRecord record : outcome.records()) {
            outputs.computeIfAbsent(record.output(), absent -> new ByteArrayOutputStream())
                    .writeBytes(record.bytes().toByteArray());
        }
        outputs.putAll(outcome.outputs().files());
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        SortedMap<String, List<String>> lines = new TreeMap<>();
        outputs.forEach((name, bytes) -> {
            if (!name.equals(OutputNames.REJECTS)) {
                all.writeBytes(bytes.toByteArray());
            }
            if (!name.isEmpty()) {
                lines.put(name, lines(bytes.toByteArray()));
            }
        });
        return new LocalResult(all.toByteArray(), lines, outcome.counters(), outcome.outputs());
    }

    /**
     * Returns the lines of the output. They are sorted by key if the job ends with a grouping, so that a test can
     * compare them with a list. A cluster writes them in another order, unless the job asks for one. For binary output,
     * use {@link #bytes()}.
     *
     * @return the lines without their terminators; named outputs other than {@code _rejects} are concatenated in name
     *     order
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
     * Returns the records that the job wrote to its unnamed output, in any format.
     *
     * @param <R> the record type
     * @param type the class of the records
     * @return the records in output order; none if the job writes key-value pairs
     * @throws ClassCastException if the records have another class
     */
    public <R> List<R> records(Class<R> type) {
        return records(type, "");
    }

    /**
     * Returns the records that the job wrote to a named output, including its partition directories.
     *
     * @param <R> the record type
     * @param type the class of the records
     * @param output the name of the output
     * @return the records in output order; none if the job writes key-value pairs
     * @throws ClassCastException if the records have another class
     */
    public <R> List<R> records(Class<R> type, String output) {
        return written.objects(output).stream().map(type::cast).toList();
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
