package dev.jangada.planner.graph;

import dev.jangada.api.format.Newline;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.transform.JoinValue;
import dev.jangada.planner.transform.KeyGroup;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.IntStream;

/** Names the kind of source that a job's records are read from. */
public sealed interface SourceKind {

    /** The ids of the earlier steps whose results are read: a part of each together. */
    default List<String> steps() {
        return List.of();
    }

    /** Whether inputs of the job are read. */
    default boolean isInput() {
        return true;
    }

    /**
     * Lines of text.
     *
     * @param numbered whether line numbers are wanted
     */
    record Lines(boolean numbered) implements SourceKind {}

    /**
     * Records of a fixed length.
     *
     * @param recordBytes their length, at least 1
     * @param newline the separator after each record, if the job has declared one
     */
    record Fixed(int recordBytes, Optional<Newline> newline) implements SourceKind {
        /** Returns the bytes of a separator. */
        public static byte[] bytesOf(Newline newline) {
            return switch (newline) {
                case NONE -> new byte[0];
                case LF -> new byte[] {'\n'};
                case CRLF -> new byte[] {'\r', '\n'};
            };
        }

        /** Returns the error message for a file that has a newline after its first records, if none is declared. */
        public Optional<String> undeclaredNewline(String file, byte[] bytes, int from, int to) {
            for (Newline candidate : newline.isEmpty() ? List.of(Newline.LF, Newline.CRLF) : List.<Newline>of()) {
                byte[] separator = bytesOf(candidate);
                int length = recordBytes + separator.length;
                int records = Math.min(16, (to - from) / length);
                if (records >= 2
                        && IntStream.rangeClosed(1, records)
                                .map(n -> from + n * length)
                                .allMatch(end -> Arrays.equals(
                                        bytes, end - separator.length, end, separator, 0, separator.length))) {
                    return Optional.of(
                            "file " + file + " has a newline (" + candidate + ") after each of its first records of "
                                    + recordBytes + " bytes: declare it with readFixed(" + recordBytes + ", Newline."
                                    + candidate
                                    + "), or with Newline.NONE if these bytes are data");
                }
            }
            return Optional.empty();
        }

        /** Returns the error message for a record that lacks the declared newline. */
        public String missingNewline(String file, long offset) {
            return "file " + file + " has no newline (" + newline.orElseThrow() + ") after the record of " + recordBytes
                    + " bytes at byte offset " + offset;
        }
    }

    /** Whole files. */
    record Documents() implements SourceKind {}

    /**
     * The objects of a named data set, as pairs.
     *
     * @param name its name
     * @param types what the program takes keys and values for
     * @param keys which objects, by their encoded keys; absent for all
     */
    record Stored(String name, ElementTypes types, Optional<SortedSet<Utf8>> keys) implements SourceKind {
        /** The name of the input that stands for it. */
        public String input() {
            return InputNames.LOADED + name;
        }

        /** The same for each graph of a definition. */
        @Override
        public String toString() {
            return name + keys.map(Object::hashCode);
        }
    }

    /** Two named data sets, merged where they lie. Gives a {@link KeyGroup} for each key, as {@link MergeJoin} does. */
    record StoredJoin(Stored probe, Stored build) implements SourceKind {}

    /**
     * No input: one number per task.
     *
     * @param tasks how many, at least 1
     */
    record Generated(int tasks) implements SourceKind {
        @Override
        public boolean isInput() {
            return false;
        }
    }

    /**
     * What an earlier step of the job has left for maps, see {@code StepSink.Materialized}.
     *
     * @param step the id of the step
     * @param types how the records or pairs are encoded
     */
    record StepResult(String step, ElementTypes types) implements SourceKind {
        @Override
        public List<String> steps() {
            return List.of(step);
        }

        @Override
        public boolean isInput() {
            return false;
        }
    }

    /**
     * Two results whose parts are partitions of the same keys, sorted by them. Gives a {@link KeyGroup} for each key, with {@link JoinValue values} of which those that are held come first.
     *
     * @param probe the first data set of a join
     * @param build the second one
     */
    record MergeJoin(StepResult probe, StepResult build) implements SourceKind {
        @Override
        public List<String> steps() {
            return List.of(build.step(), probe.step());
        }

        @Override
        public boolean isInput() {
            return false;
        }
    }
}
