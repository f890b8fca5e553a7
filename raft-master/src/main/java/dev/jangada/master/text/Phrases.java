package dev.jangada.master.text;

import dev.jangada.common.ByteSizes;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.state.Job;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats names, counts, lists and durations for the text that operators read. */
public final class Phrases {
    private static final int NAMED = 20;
    private static final Pattern NUMBER = Pattern.compile("[0-9][0-9-]*");

    private Phrases() {}

    /** Returns the display name of a task within its step, such as {@code map 4}. */
    public static String label(TaskKind kind, int index) {
        return kind.name().toLowerCase(Locale.ROOT) + " " + index;
    }

    public static String task(TaskId task) {
        String label = label(task.kind(), task.index());
        return task.step().isFirst() ? label : label + " of " + task.step();
    }

    /** Ends a text with a period, unless it has one. */
    public static String sentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }

    public static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.2f s", millis / 1000.0);
    }

    /**
     * Formats the time without a leader. Zero means unknown: the new leader had just started and never heard from its
     * predecessor.
     */
    public static String outage(long millis) {
        return millis == 0 ? "an unknown time (the master had just started)" : seconds(millis);
    }

    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    public static String maps(List<Integer> maps, int count) {
        return list(maps.stream().map(map -> "map " + map).toList(), count);
    }

    /** Lists the first few {@code names}, followed by how many of the {@code count} items are omitted. */
    public static String list(List<String> names, int count) {
        String named = names.stream().limit(NAMED).collect(Collectors.joining(", "));
        int more = count - Math.min(NAMED, names.size());
        return more > 0 ? named + " and " + more + " more" : named;
    }

    /** Lists one or more names, such as "a, b and c". */
    public static String and(List<String> names) {
        int last = names.size() - 1;
        return last < 1 || last >= NAMED
                ? list(names, names.size())
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /** Begins a sentence with "Worker w1 was" or "Workers w1 and w2 were". */
    public static String workersWere(List<String> ids) {
        return ids.size() == 1 ? "Worker " + ids.get(0) + " was" : "Workers " + and(ids) + " were";
    }

    /** Returns a task's error without its numbers. Errors that differ only in numbers are taken to have one cause. */
    public static String pattern(String message) {
        return NUMBER.matcher(message).replaceAll("#");
    }

    /** Formats a duration in a suitable unit. */
    public static String duration(long millis) {
        long seconds = Math.round(millis / 1000.0);
        if (millis < 59_950) {
            return millis < 1000 ? Math.max(0, millis) + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
        }
        return seconds < 3600
                ? seconds / 60 + " min " + seconds % 60 + " s"
                : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
    }

    public static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** Formats a size in decimal units, as the console and the command line do. */
    public static String bytes(long bytes) {
        return ByteSizes.format(bytes);
    }

    /** Formats a large number in a few characters, such as {@code 1.2 M}. */
    public static String rounded(long number) {
        return number < 100_000 ? number(number) : bytes(number).replace("B", "");
    }

    public static String percent(long part, long all) {
        return (long) (100.0 * part / Math.max(1, all)) + " %";
    }

    /** Formats a job's id with its name and submitter. */
    public static String job(Job job) {
        String user = job.spec().origin().submitter();
        return job + " (" + job.spec().name() + (user.isEmpty() ? "" : ", user " + user) + ")";
    }
}
