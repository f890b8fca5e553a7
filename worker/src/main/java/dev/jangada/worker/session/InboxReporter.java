package dev.jangada.worker.session;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.worker.attempt.AttemptListener;
import java.util.Queue;
import java.util.function.Consumer;

/** Passes executor events to the session's thread through its inbox. Thread-safe if the inbox is. */
final class InboxReporter implements AttemptListener {
    private final WorkerCore core;
    private final Queue<Runnable> inbox;

    /** Receives the outcomes of attempts and uploads, on the session's thread. */
    private final Consumer<Outcome> observer;

    /** Runs on the executor's thread, before the session learns of a failure of the environment. */
    private final Runnable measureDisk;

    InboxReporter(WorkerCore core, Queue<Runnable> inbox, Consumer<Outcome> observer, Runnable measureDisk) {
        this.measureDisk = measureDisk;
        this.core = core;
        this.inbox = inbox;
        this.observer = observer;
    }

    @Override
    public void accept(ExecutorEvent event) {
        if (event.getFinished().getFailed().getKind() == FailureKind.ENVIRONMENT) {
            measureDisk.run();
        }
        inbox.add(() -> {
            switch (event.getEventCase()) {
                case STARTED -> core.started(event.getStarted());
                case PROGRESS ->
                    core.progress(
                            event.getProgress().getAttempt(),
                            event.getProgress().getFraction());
                case ALIVE -> core.alive(event.getAlive());
                case PLANNED -> core.planned(event.getPlanned());
                case LOST -> core.lost(event.getLost());
                case REQUESTS_COMMIT -> core.requestsCommit(event.getRequestsCommit());
                case FINISHED -> observer.accept(event.getFinished());
                case PROFILE, INSPECTED, CLOSED, EXIT_REASON, RESOURCES, EVENT_NOT_SET -> {} // Not for the leader.
            }
        });
    }

    @Override
    public void logged(AttemptRef attempt, String tail) {
        inbox.add(() -> core.logged(attempt, tail));
    }
}
