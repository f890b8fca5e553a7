package dev.jangada.planner.graph;

import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.text.Utf8;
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
     * Lines of text.
     *
     * @param numbered whether line numbers are wanted
     */
    record Lines(boolean numbered) implements SourceKind {}

    /**
     * Records of a fixed length.
     *
     * @param recordBytes their length, at least 1
     */
    record Fixed(int recordBytes) implements SourceKind {}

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
