package dev.jangada.worker.session;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.PlanChunk;
import dev.jangada.worker.attempt.AttemptListener;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Passes executor events to the session's thread through its inbox. Thread-safe if the inbox is.
 *
 * @param observer receives the outcomes of attempts and uploads, on the session's thread
 */
record InboxReporter(WorkerCore core, Queue<Runnable> inbox, Consumer<Outcome> observer) implements AttemptListener {

    @Override
    public void started(AttemptRef attempt) {
        inbox.add(() -> core.started(attempt));
    }

    @Override
    public void progress(AttemptRef attempt, double fraction) {
        inbox.add(() -> core.progress(attempt, fraction));
    }

    @Override
    public void alive(AttemptRef attempt) {
        inbox.add(() -> core.alive(attempt));
    }

    @Override
    public void logged(AttemptRef attempt, String tail) {
        inbox.add(() -> core.logged(attempt, tail));
    }

    @Override
    public void planned(PlanChunk chunk) {
        inbox.add(() -> core.planned(chunk));
    }

    @Override
    public void lost(LostOutput lost) {
        inbox.add(() -> core.lost(lost));
    }

    @Override
    public void requestsCommit(AttemptRef attempt) {
        inbox.add(() -> core.requestsCommit(attempt));
    }

    @Override
    public void finished(Outcome outcome) {
        inbox.add(() -> observer.accept(outcome));
    }
}
