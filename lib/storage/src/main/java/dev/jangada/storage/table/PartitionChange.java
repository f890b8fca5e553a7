package dev.jangada.storage.table;

import dev.jangada.common.PartitionNote;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What has happened to one partition.
 *
 * @param name its directory, relative to the output
 * @param before its records before the job, or {@link #ABSENT}
 * @param after its records after the job, or {@link #ABSENT}
 */
public record PartitionChange(String name, long before, long after) {
    /** Stands for the records of a partition that does not exist. */
    public static final long ABSENT = -1;

    /** Compares the records of partitions, which are given by their names. The result is sorted by name. */
    public static List<PartitionChange> between(Map<String, Long> before, Map<String, Long> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .map(name ->
                        new PartitionChange(name, before.getOrDefault(name, ABSENT), after.getOrDefault(name, ABSENT)))
                .toList();
    }

    /** Adds this change to the counters from which a job's summary is made. */
    public void note(Map<String, Long> counters) {
        PartitionNote kind = before == ABSENT
                ? PartitionNote.ADDED
                : after == ABSENT ? PartitionNote.DROPPED : PartitionNote.REPLACED;
        kind.add(name, before, after, counters);
    }
}
