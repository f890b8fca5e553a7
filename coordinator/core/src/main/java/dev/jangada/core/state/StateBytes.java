package dev.jangada.core.state;

import dev.jangada.core.Limits;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.retry.RecordedFailure;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;

/**
 * Estimates the heap size of the replicated state, for a 64-bit JVM with compressed references. The estimate is the
 * same on all masters, regardless of their JVMs. {@code HeapEstimateTest} compares it with a real heap.
 */
public final class StateBytes {
    /** What a plan reserves for each task. It covers one committed attempt with a dozen counters. */
    public static final long RESERVED_PER_TASK = 512;

    /** A split without its content. */
    public static final long SPLIT = 48;

    /** A job without its strings, steps and history. */
    static final long JOB = 2_048;

    /** A stage without its tasks. */
    static final long STAGE = 880;

    /** A task that has not been assigned. */
    static final long WAITING_TASK = 6;

    /** What a task adds when it is first assigned. */
    static final long ASSIGNED_TASK = 104;

    /** The sums and indexes of a stage for each worker that has committed one of its tasks. */
    static final long WORKER_OF_STAGE = 600;

    /** The count of the deaths of workers at which a task was running. */
    static final long DEATH_COUNT = 120;

    /** A counter of a step, without the characters of its name. */
    static final long COUNTER = 200;

    /** A record that a task skips, with the longest location. */
    static final long SKIP = 100 + 2L * Limits.LOCATION_LENGTH;

    private static final long ATTEMPT = 128;
    private static final long STATISTICS = 80;
    private static final long ARRAY = 16;

    /** The description of an output part, or the entry of a run file in the index of its worker. */
    private static final long OUTPUT = 56;

    /** The cause of an attempt's end, or the reason for an unusual assignment. Both name workers and attempts. */
    private static final long FACT = 320;

    /** The overhead of the objects around a string. */
    private static final long TEXT = 64;

    private static final int LATIN = 0xff;

    private StateBytes() {}

    /** Returns the estimated size of a job spec. */
    public static long of(JobSpec spec) {
        long bytes = of(spec.name())
                + of(spec.program().name())
                + spec.workerOptions().size()
                + spec.output().map(output -> of(output.location())).orElse(0L);
        if (spec.output().orElse(null) instanceof JobSpec.Output.Files files) {
            bytes += files.tableTexts().stream().mapToLong(StateBytes::of).sum();
        }
        if (!spec.origin().equals(JobOrigin.NONE)) {
            bytes += of(spec.origin().submitter())
                    + of(spec.origin().labelText())
                    + 2 * TEXT * spec.origin().labels().size();
        }
        if (!spec.origin().principal().isEmpty()) {
            bytes += of(spec.origin().principal());
        }
        bytes +=
                spec.origin().paths().texts().stream().mapToLong(StateBytes::of).sum();
        for (String artifact : spec.artifacts()) {
            bytes += of(artifact);
        }
        for (JobSpec.Argument argument : spec.arguments()) {
            bytes += of(argument.key()) + of(argument.value());
        }
        for (JobSpec.Input input : spec.inputs()) {
            bytes += of(input.source().location())
                    + of(input.displayName())
                    + (input.name().isEmpty() ? 0 : of(input.name()));
        }
        return bytes;
    }

    public static long of(RecordedFailure failure) {
        return of(failure.cause().error()) + of(failure.logTail());
    }

    /** Returns the estimated size of an attempt in its current state. */
    static long of(Attempt attempt) {
        long bytes = ATTEMPT + (attempt.reason() instanceof AssignmentReason.Placed ? 0 : FACT);
        AttemptStatistics statistics = attempt.statistics();
        if (!statistics.equals(AttemptStatistics.NONE)) {
            bytes += STATISTICS + (statistics.hotKey().isEmpty() ? 0 : of(statistics.hotKey()));
        }
        if (attempt.counters().length > 0) {
            bytes += ARRAY + (long) Long.BYTES * attempt.counters().length;
        }
        if (attempt.part().isPresent()) {
            bytes += of(attempt.part().get().name());
        }
        if (attempt.endCause().isPresent()) {
            return bytes + FACT + of(attempt.endCause().get().error());
        }
        return bytes + OUTPUT;
    }

    /** A JVM stores one byte per character, or two if any character is outside Latin-1. */
    static long of(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LATIN) {
                return TEXT + 2L * text.length();
            }
        }
        return TEXT + text.length();
    }
}
