package dev.jangada.worker.executor.process;

import static org.awaitility.Awaitility.await;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.PlanChunk;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.worker.attempt.AttemptListener;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the events that it receives. */
final class RecordingListener implements AttemptListener {

    public final List<AttemptRef> started = new CopyOnWriteArrayList<>();
    final List<PlanChunk> chunks = new CopyOnWriteArrayList<>();
    final List<LostOutput> losses = new CopyOnWriteArrayList<>();
    final Map<AttemptRef, Outcome> outcomes = new ConcurrentHashMap<>();
    final Map<AttemptRef, Integer> signs = new ConcurrentHashMap<>();
    final List<Outcome> inOrder = new CopyOnWriteArrayList<>();

    @Override
    public void accept(ExecutorEvent event) {
        switch (event.getEventCase()) {
            case STARTED -> started.add(event.getStarted());
            case ALIVE -> signs.merge(event.getAlive(), 1, Integer::sum);
            case PLANNED -> chunks.add(event.getPlanned());
            case LOST -> losses.add(event.getLost());
            case FINISHED -> {
                inOrder.add(event.getFinished());
                outcomes.put(event.getFinished().getAttempt(), event.getFinished());
            }
            default -> {} // Not used by these tests.
        }
    }

    void awaitStarted(AttemptRef attempt) {
        await().atMost(Timeouts.SHORT).until(() -> started.contains(attempt));
    }

    Outcome awaitOutcome(AttemptRef attempt) {
        await().atMost(Timeouts.MEDIUM).until(() -> outcomes.containsKey(attempt));
        Outcome outcome = outcomes.get(attempt);
        if (outcome == null) {
            throw new AssertionError("no outcome of " + attempt);
        }
        return outcome;
    }
}
