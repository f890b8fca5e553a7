package dev.jangada.worker.attempt;

import dev.jangada.protocol.v1.AttemptProfile;
import dev.jangada.protocol.v1.AttemptProgress;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.PlanChunk;
import java.util.function.Consumer;

/**
 * Receives the events of attempts. They have the same form inside a process and on the pipe of a child JVM. Methods are
 * called from any thread and must not block.
 */
@FunctionalInterface
public interface AttemptListener {

    /** Receives an event. The other methods create the events. */
    void accept(ExecutorEvent event);

    /** Called when an attempt starts running. */
    default void started(AttemptRef attempt) {
        accept(ExecutorEvent.newBuilder().setStarted(attempt).build());
    }

    /** Called with an attempt's progress, from 0 to 1. */
    default void progress(AttemptRef attempt, double fraction) {
        accept(ExecutorEvent.newBuilder()
                .setProgress(AttemptProgress.newBuilder().setAttempt(attempt).setFraction(fraction))
                .build());
    }

    /** Called about twice a second while an attempt is active, even if its progress has not changed. */
    default void alive(AttemptRef attempt) {
        accept(ExecutorEvent.newBuilder().setAlive(attempt).build());
    }

    /** Called when a running attempt has printed more. {@code tail} is the end of its log. */
    default void logged(AttemptRef attempt, String tail) {}

    /** Called with the stack samples of a running attempt, every two seconds and before it finishes. */
    default void profiled(AttemptProfile profile) {
        accept(ExecutorEvent.newBuilder().setProfile(profile).build());
    }

    /** Called with each chunk of splits from a PLAN attempt, in order. */
    default void planned(PlanChunk chunk) {
        accept(ExecutorEvent.newBuilder().setPlanned(chunk).build());
    }

    /** Called when an attempt cannot read a map output. */
    default void lost(LostOutput lost) {
        accept(ExecutorEvent.newBuilder().setLost(lost).build());
    }

    /**
     * Called when a MAP, REDUCE or PUBLISH attempt asks for the right to commit. The attempt then waits in
     * {@link AttemptControl#awaitCommitRight}.
     */
    default void requestsCommit(AttemptRef attempt) {
        accept(ExecutorEvent.newBuilder().setRequestsCommit(attempt).build());
    }

    /** Called last, when an attempt has finished. */
    default void finished(Outcome outcome) {
        accept(ExecutorEvent.newBuilder().setFinished(outcome).build());
    }

    /** Returns a listener that passes outcomes to {@code handler}, and all other events to this listener. */
    default AttemptListener finishingWith(Consumer<Outcome> handler) {
        return event -> {
            if (event.hasFinished()) {
                handler.accept(event.getFinished());
            } else {
                accept(event);
            }
        };
    }
}
