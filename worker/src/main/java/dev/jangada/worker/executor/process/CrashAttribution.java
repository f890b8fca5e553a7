package dev.jangada.worker.executor.process;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.worker.attempt.AttemptNames;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which attempt caused the death of a child JVM. The culprit is the attempt that called exit or exhausted the
 * heap, or the only attempt that was running. If there is no culprit, all running attempts are suspects. Queued
 * attempts are never suspects. No attempt is blamed for SIGTERM.
 *
 * @param death how the child exited
 * @param culprit the attempt that caused the exit, if known
 * @param suspects the attempts that were running
 * @param isBeforeAnyBegan whether no attempt was running when the child exited
 */
record CrashAttribution(
        ChildDeath death, @Nullable AttemptRef culprit, Set<AttemptRef> suspects, boolean isBeforeAnyBegan) {

    CrashAttribution {
        suspects = Set.copyOf(suspects);
    }

    static CrashAttribution of(ChildDeath death, Set<AttemptRef> held, Set<AttemptRef> begun) {
        AttemptRef named = death.namedAttempt();
        AttemptRef culprit = null;
        if (named != null && held.contains(named)) {
            culprit = named;
        } else if (begun.size() == 1) {
            culprit = begun.iterator().next();
        }
        return new CrashAttribution(death, culprit, begun, begun.isEmpty());
    }

    /** Returns the kind of an attempt's failure, or empty if the attempt is released without counting as a failure. */
    Optional<FailureKind> kind(AttemptRef victim) {
        if (death.wasTerminated()) {
            return Optional.empty();
        } else if (culprit != null) {
            return culprit.equals(victim) ? Optional.of(FailureKind.EXECUTOR_DIED) : Optional.empty();
        }
        if (isBeforeAnyBegan) {
            return Optional.of(FailureKind.ENVIRONMENT);
        }
        return suspects.contains(victim) ? Optional.of(FailureKind.EXECUTOR_LOST) : Optional.empty();
    }

    /** Returns the message for an attempt's failure or release. */
    String message(AttemptRef victim) {
        String ended = death.message(victim, !isBeforeAnyBegan);
        if (death.wasTerminated()) {
            return ended;
        } else if (culprit != null) {
            return culprit.equals(victim) || death.namedAttempt() != null
                    ? ended
                    : "the executor exited while only " + AttemptNames.text(culprit) + " was running: " + ended;
        }
        return suspects.contains(victim)
                ? ended + "; " + suspects.size() + " attempts ran in it, so the cause is unknown: each runs"
                        + " alone next"
                : ended;
    }
}
