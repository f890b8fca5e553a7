package dev.jangada.planner.graph;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.FixedLengthFormat;
import dev.jangada.formats.TextFormat;
import dev.jangada.formats.WholeFileFormat;
import dev.jangada.planner.transform.JoinValue;
import dev.jangada.planner.transform.KeyGroup;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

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
     * Returns whether reading includes parsing. Parsed records are materialized if they have several consumers, like the
     * result of a transform. Each consumer of any other source reads the source again.
     */
    default boolean isParsed() {
        return false;
    }

    /**
     * The job's input files.
     *
     * @param format reads the records of a file
     */
    record Files(ReadFormat<?> format) implements SourceKind {
        @Override
        public boolean isParsed() {
            return !(format instanceof TextFormat
                    || format instanceof FixedLengthFormat
                    || format instanceof WholeFileFormat);
        }

        /** Returns the same text in every process, for the graph's fingerprint. */
        @Override
        public String toString() {
            return "files " + format.id();
        }
    }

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
