package dev.jangada.common;

import dev.jangada.api.internal.text.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a job has done to the partitions of its output, as its summary says it. The publisher reports it as counters:
 * one with the number of partitions of each kind, and one with the records of each of the first few.
 */
public enum PartitionNote {
    ADDED,
    REPLACED,
    DROPPED;

    private static final String PREFIX = "jangada.partitions.";
    private static final String REJECTS = PREFIX + "rejects: ";
    private static final int MAX_NAMED = 10;

    /** The masters refuse the name of a counter with more than 200 characters. */
    private static final int MAX_NAME_LENGTH = 140;

    private String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Adds a partition of this kind to counters.
     *
     * @param before its old records; unused for an added partition
     * @param after its new records; unused for a dropped partition
     */
    public void add(String partition, long before, long after, Map<String, Long> counters) {
        if (counters.merge(PREFIX + word(), 1L, Long::sum) <= MAX_NAMED) {
            String name = PREFIX + word() + ": " + shortened(partition) + (this == REPLACED ? " from " + before : "");
            counters.put(name, this == DROPPED ? before : after);
        }
    }

    /** Notes the directory of the job's rejected records, relative to its output. */
    public static void addRejects(String directory, long records, Map<String, Long> counters) {
        counters.put(REJECTS + shortened(directory), records);
    }

    /** Returns the directory that {@link #addRejects} has noted. */
    public static Optional<String> rejects(Map<String, Long> counters) {
        return counters.keySet().stream()
                .filter(name -> name.startsWith(REJECTS))
                .map(name -> name.substring(REJECTS.length()))
                .findFirst();
    }

    private static String shortened(String name) {
        String line = PrintableText.ofLine(name);
        return line.length() <= MAX_NAME_LENGTH
                ? line
                : "..." + line.substring(line.length() - MAX_NAME_LENGTH).replaceFirst("^\\p{Cs}", "");
    }

    /** Returns a line for each kind among the counters of a job, such as {@code added day=3 (10 records)}. */
    public static List<String> lines(Map<String, Long> counters) {
        List<String> lines = new ArrayList<>();
        for (PartitionNote kind : values()) {
            String prefix = PREFIX + kind.word() + ": ";
            List<String> named = new TreeMap<>(counters)
                    .entrySet().stream()
                            .filter(counter -> counter.getKey().startsWith(prefix))
                            .map(counter ->
                                    kind.describe(counter.getKey().substring(prefix.length()), counter.getValue()))
                            .toList();
            long more = counters.getOrDefault(PREFIX + kind.word(), 0L) - named.size();
            if (!named.isEmpty()) {
                lines.add(kind.word() + " " + String.join(", ", named)
                        + (more > 0 ? String.format(Locale.ROOT, " and %,d more", more) : ""));
            }
        }
        return lines;
    }

    private String describe(String name, long records) {
        String count = String.format(Locale.ROOT, "%,d record%s", records, records == 1 ? "" : "s");
        int from = this == REPLACED ? name.lastIndexOf(" from ") : -1;
        String before = name.substring(from + 1).replaceFirst("^from ", "");
        return from < 0 || !before.matches("[0-9]{1,18}")
                ? name + " (" + count + ")"
                : String.format(Locale.ROOT, "%s (%,d -> %s)", name.substring(0, from), Long.parseLong(before), count);
    }
}
