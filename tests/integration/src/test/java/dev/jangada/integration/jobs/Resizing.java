package dev.jangada.integration.jobs;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.type.Type;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Jobs whose shuffles are much larger or smaller than their input. The input has one number on each line. */
public final class Resizing implements JobDefinition {

    /** The number of pairs that a line grows into. */
    public static final int COPIES = 100;

    private static final String PADDING = "x".repeat(92);

    /** Drops records if a job that starts again sees the static state of its first start. */
    @SuppressCheck(Check.STATE)
    private static final Set<Long> SEEN = ConcurrentHashMap.newKeySet();

    @Override
    public void define(JobBuilder job) {
        String shape = job.arguments().string("shape");
        Gate gate = new Gate(Path.of(job.arguments().string("gate")));
        switch (shape) {
            case "grow" ->
                grown(numbers(job))
                        .mapGroups((key, values) -> {
                            gate.pass();
                            return 1L;
                        })
                        .writeText();
            case "shrink" ->
                grown(numbers(job).filter(number -> SEEN.add(number)))
                        .mapGroups((key, values) -> key % 10)
                        .values()
                        .countByValue()
                        .writeText();
            case "regroup" ->
                grown(numbers(job))
                        .mapGroups((key, values) -> key)
                        .values()
                        .keyBy(key -> -key)
                        .mapValues(key -> PADDING)
                        .mapGroups((key, values) -> {
                            gate.pass();
                            return 1L;
                        })
                        .writeText();
            case "repartition" -> repartition(job, gate);
            case "merge" ->
                grown(numbers(job))
                        .mapGroups((key, values) -> 1L)
                        .join(numbers(job).countByValue())
                        .map((a, b) -> a + b)
                        .writeText();
            case "sort" ->
                grown(numbers(job))
                        .mapGroups((key, values) -> key)
                        .values()
                        .keyBy(key -> key)
                        .mapValues(key -> PADDING)
                        .partitionByRange()
                        .mapGroups((key, values) -> 1L)
                        .keys()
                        .writeText();
            case "hot" ->
                grown(numbers(job))
                        .map((key, padding) -> key + padding)
                        .keyBy(value -> value.startsWith("9") ? 1L : 0L)
                        .join(numbers(job).keyBy(number -> number))
                        .map((value, number) -> value.replace("x", ""))
                        .writeText();
            default -> throw new IllegalArgumentException(shape);
        }
    }

    private static void repartition(JobBuilder job, Gate gate) {
        numbers(job)
                .distinct()
                .repartition(6)
                .map(number -> {
                    gate.pass();
                    return number;
                })
                .writeText();
    }

    private static DataSet<Long> numbers(JobBuilder job) {
        return job.read(Text.utf8()).map(line -> Long.valueOf(line.toString()));
    }

    private static KeyedDataSet<Long, String> grown(DataSet<Long> numbers) {
        return numbers.flatMapToPairs(Type.LONG, Type.STRING, (number, out) -> {
            for (int copy = 0; copy < COPIES; copy++) {
                out.emit(Long.valueOf(number * COPIES + copy), PADDING);
            }
        });
    }
}
