package dev.jangada.planner.graph;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.KeyBytes;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.formats.StandardFormats;
import dev.jangada.planner.transform.JoinValue;
import dev.jangada.planner.transform.KeyGroup;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Describes a source from which map tasks read records. The engine has a reader for each kind. */
public sealed interface SourceKind {

    /** Returns a stable id of this source and its parameters, for the graph fingerprint. */
    String id();

    /** Returns the ids of the earlier steps that this source reads. A task reads the same part of each. */
    default List<String> steps() {
        return List.of();
    }

    /** Returns whether this source reads inputs of the job. */
    default boolean isInput() {
        return true;
    }

    /**
     * Returns whether reading includes parsing. Parsed records are materialized if they have several consumers, like
     * the result of a transform. Each consumer of any other source reads the source again.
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
            return !StandardFormats.isUnparsed(format);
        }

        @Override
        public String id() {
            return "files " + format.id();
        }
    }

    /**
     * The objects of a named data set, as pairs.
     *
     * @param name the name of the data set
     * @param types the key and value types that the job expects
     * @param keys the encoded keys to read, or empty to read all objects
     */
    record Stored(String name, ElementTypes types, Optional<SortedSet<Utf8>> keys) implements SourceKind {
        /** Returns the internal input name of the data set. */
        public String input() {
            return InputNames.LOADED + name;
        }

        @Override
        public String id() {
            if (keys.isEmpty()) {
                return "data-set " + name;
            }
            long hash = 0;
            for (Utf8 key : keys.get()) {
                hash = 31 * hash + KeyBytes.hash(key.bytes(), key.offset(), key.length());
            }
            return "data-set " + name + " keys " + Long.toHexString(hash);
        }
    }

    /** A merge join of two named data sets. It produces a {@link KeyGroup} for each key, like {@link MergeJoin}. */
    record StoredJoin(Stored probe, Stored build) implements SourceKind {
        @Override
        public String id() {
            return "merge-join(" + probe.id() + ", " + build.id() + ")";
        }
    }

    /**
     * A source without input. Each task receives its own number as its only record.
     *
     * @param tasks the number of tasks, at least 1
     */
    record Generated(int tasks) implements SourceKind {
        @Override
        public boolean isInput() {
            return false;
        }

        @Override
        public String id() {
            return "generate " + tasks;
        }
    }

    /**
     * The materialized result of an earlier step.
     *
     * @param step the id of the step
     * @param types the encoding of the result
     * @param isSorted whether a task sorts the pairs of its part by key while it reads them
     * @param isPartitioned whether a later step may rely on each key being in the part of its hash
     */
    record StepResult(String step, ElementTypes types, boolean isSorted, boolean isPartitioned) implements SourceKind {
        /** Creates a source that keeps the stored order and the parts. */
        public StepResult(String step, ElementTypes types) {
            this(step, types, false, true);
        }

        @Override
        public List<String> steps() {
            return List.of(step);
        }

        @Override
        public boolean isInput() {
            return false;
        }

        @Override
        public String id() {
            return "result " + step;
        }
    }

    /**
     * A merge join of two co-partitioned results. It produces a {@link KeyGroup} of {@link JoinValue}s for each key,
     * with the build values first.
     *
     * @param probe the left input of the join
     * @param build the right input of the join
     * @param isSorted whether the groups must be in the order of their keys
     */
    record MergeJoin(StepResult probe, StepResult build, boolean isSorted) implements SourceKind {
        @Override
        public List<String> steps() {
            return List.of(build.step(), probe.step());
        }

        @Override
        public boolean isInput() {
            return false;
        }

        @Override
        public String id() {
            return "merge-join(" + probe.id() + ", " + build.id() + ")";
        }
    }
}
