package dev.jangada.common;

import dev.jangada.api.internal.text.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the counters with which a job reports on its cache, and describes them to users. */
public final class CacheReport {
    private static final String PREFIX = "jangada.cache.";

    /** The units that came from the cache. */
    public static final String HITS = PREFIX + "hits";

    /** The units that were computed. */
    public static final String MISSES = PREFIX + "misses";

    /** The time that the hits had taken to compute, summed over all tasks. */
    public static final String SAVED_MILLIS = PREFIX + "saved.millis";

    /** The masters refuse a longer name of a counter. */
    private static final int MAX_NAME_LENGTH = 200;

    private CacheReport() {}

    /** Why a unit was not found. */
    public enum Miss {
        NEW("not stored before"),
        INPUT("with a changed input"),
        COLUMNS("because the table has other columns or types, which declaring them prevents"),
        DEPENDENCY("with a change in what the code reads"),
        BROADCAST("with a changed broadcast variable"),
        DAMAGED("damaged or unreadable");

        private final String phrase;

        Miss(String phrase) {
            this.phrase = phrase;
        }

        /** Returns the name of the counter of such units. */
        public String counter() {
            return PREFIX + "misses." + name().toLowerCase(Locale.ROOT);
        }
    }

    /** Why a computed unit was not stored. */
    public enum Obstacle {
        UNWRITABLE("the cache is full or cannot be written"),
        LIBRARY("a library uses a file, a service, the date, random numbers or native code, as the task's log shows:"
                + " give cache a version"),
        SKIPPED("a function failed on some records, and may succeed next time"),
        STORE("the code uses the write-once store"),
        FILES("the code reads too many files to check: pass version= to cache"),
        NATIVE("the code may read files through native code: pass version= to cache"),
        UNIDENTIFIED("the input is a named data set, or is changing");

        private final String clause;

        Obstacle(String clause) {
            this.clause = clause;
        }

        /** Returns the name of the counter of such units. */
        public String counter() {
            return PREFIX + "unstored." + name().toLowerCase(Locale.ROOT);
        }
    }

    /** A fact about one thing. The name of its counter ends with that thing. */
    public enum Note {
        /** Something that differs from the last run, such as an operator or a file. */
        CHANGED,
        /** A call of {@code cache} that has no effect. */
        IGNORED,
        /** The error of a storage. */
        FAILED;

        /** Returns the name of the counter for a thing. */
        public String counter(String subject) {
            String name = prefix() + PrintableText.ofLine(subject);
            return name.length() <= MAX_NAME_LENGTH
                    ? name
                    : name.substring(0, MAX_NAME_LENGTH - 3).replaceFirst("\\p{Cs}$", "") + "...";
        }

        /** Returns whether a counter is a note of any kind. */
        public static boolean isOne(String counter) {
            return Stream.of(values()).anyMatch(note -> counter.startsWith(note.prefix()));
        }

        private String prefix() {
            return PREFIX + name().toLowerCase(Locale.ROOT) + ".";
        }

        private List<String> subjects(Map<String, Long> counters) {
            return counters.keySet().stream()
                    .filter(name -> name.startsWith(prefix()))
                    .map(name -> name.substring(prefix().length()))
                    .sorted()
                    .toList();
        }
    }

    /** Describes the hits, the misses and their causes in one line, or returns empty if no cache was used. */
    public static Optional<String> summary(Map<String, Long> counters) {
        long hits = counters.getOrDefault(HITS, 0L);
        long misses = counters.getOrDefault(MISSES, 0L);
        if (hits + misses == 0) {
            return Optional.empty();
        }
        String causes = Stream.of(Miss.values())
                .filter(miss -> counters.getOrDefault(miss.counter(), 0L) > 0)
                .map(miss -> counters.get(miss.counter()) + " " + miss.phrase)
                .collect(Collectors.joining(", "));
        List<String> changed = Note.CHANGED.subjects(counters);
        return Optional.of(hits
                + (hits == 1 ? " hit, " : " hits, ")
                + misses
                + (misses == 1 ? " miss" : " misses")
                + (causes.isEmpty() ? "" : " (" + causes + ")")
                + (hits == 0 ? "" : "; saved " + time(counters.getOrDefault(SAVED_MILLIS, 0L)) + " of task time")
                + (misses == 0 || changed.isEmpty() ? "" : "; changed: " + String.join("; ", changed)));
    }

    private static String time(long millis) {
        long seconds = Math.round(millis / 1_000.0);
        return millis < 1_000
                ? millis + " ms"
                : seconds < 120 ? seconds + " s" : seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }

    /** Returns a clause for each reason why a later job will repeat work. */
    public static List<String> warnings(Map<String, Long> counters) {
        List<String> warnings = new ArrayList<>();
        for (Obstacle obstacle : Obstacle.values()) {
            long units = counters.getOrDefault(obstacle.counter(), 0L);
            if (units > 0) {
                warnings.add("the cache has not stored " + units + (units == 1 ? " result" : " results") + ", because "
                        + obstacle.clause);
            }
        }
        Note.FAILED.subjects(counters).forEach(error -> warnings.add("the cache cannot be used: " + error));
        Note.IGNORED
                .subjects(counters)
                .forEach(call -> warnings.add(call + " stores nothing, because its records do not come from files"
                        + " without a shuffle, a query or a loop: call it earlier, or write the records"));
        return warnings;
    }
}
