package dev.jangada.client;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The changes with which a job is {@linkplain JobHandle#resume resumed}. Immutable.
 *
 * <pre>{@code
 * handle.resume(ResumeOptions.NONE.jar(Path.of("fixed.jar")));
 * }</pre>
 *
 * @param jar replaces the jar that contains the job's class
 * @param libraries replace all other jars of the job; empty to keep them
 * @param skippableRecords replaces the number of records that the whole job may skip
 * @param fromStep the first step whose results are discarded, starting at 1
 */
public record ResumeOptions(
        Optional<Path> jar, List<Path> libraries, OptionalInt skippableRecords, OptionalInt fromStep) {
    /** Changes nothing and keeps all finished work. */
    public static final ResumeOptions NONE =
            new ResumeOptions(Optional.empty(), List.of(), OptionalInt.empty(), OptionalInt.empty());

    /** Copies the list, and throws {@link IllegalArgumentException} if a number is out of range. */
    public ResumeOptions {
        libraries = List.copyOf(libraries);
        if (skippableRecords.orElse(0) < 0) {
            throw new IllegalArgumentException(
                    "the number of records to skip must be at least 0, not " + skippableRecords.getAsInt());
        }
        if (fromStep.orElse(1) < 1) {
            throw new IllegalArgumentException(
                    "the step to resume from must be at least 1, not " + fromStep.getAsInt());
        }
    }

    /**
     * Replaces the job's code. Finished tasks keep the results of the old code.
     *
     * @param fixed a jar whose job has the same class name, operators, types and partitioning
     * @return the modified copy
     */
    public ResumeOptions jar(Path fixed) {
        return new ResumeOptions(Optional.of(fixed), libraries, skippableRecords, fromStep);
    }

    /**
     * Adds a library. If any is added, the job loses the libraries that it had.
     *
     * @param library a jar that the job needs
     * @return the modified copy
     */
    public ResumeOptions library(Path library) {
        return new ResumeOptions(
                jar, Stream.concat(libraries.stream(), Stream.of(library)).toList(), skippableRecords, fromStep);
    }

    /**
     * Lets the job skip records on which its code fails.
     *
     * @param records the limit for the whole job, including the records that finished tasks have skipped
     * @return the modified copy
     */
    public ResumeOptions skippableRecords(int records) {
        return new ResumeOptions(jar, libraries, OptionalInt.of(records), fromStep);
    }

    /**
     * Discards the results of a step and of all later steps.
     *
     * @param step 1, the current step, or the step after the last checkpoint
     * @return the modified copy
     */
    public ResumeOptions fromStep(int step) {
        return new ResumeOptions(jar, libraries, skippableRecords, OptionalInt.of(step));
    }
}
