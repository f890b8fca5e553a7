package dev.jangada.core.state;

import dev.jangada.core.retry.RecordedFailure;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;

/**
 * Estimates the heap size of the strings in the replicated state. The estimate is the same on all masters, regardless
 * of their JVMs.
 */
public final class StateBytes {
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

    /** A JVM stores one byte per character, or two if any character is outside Latin-1. */
    private static long of(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LATIN) {
                return TEXT + 2L * text.length();
            }
        }
        return TEXT + text.length();
    }
}
