package dev.jangada.chaos.check;

import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.HistoryEntry;
import dev.jangada.protocol.v1.ListEventsRequest;
import dev.jangada.protocol.v1.ListEventsResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads fences from the cluster's events and repeated work from the histories of jobs, and charges each loss once. Both
 * are replicated, so a change of leader hides nothing. Used by one thread.
 */
public final class CostMeter {
    private final MasterClient client;

    private final CostLedger ledger;
    private final Supplier<Duration> clock;
    private final Map<String, Position> open = new HashMap<>();
    private final Set<String> ended = new HashSet<>();
    private final RollbackCheck rollbacks = new RollbackCheck();
    private long lastEvent;
    private Duration lastReading;

    /**
     * The progress of reading one job's history. The job did not exist at {@code notBefore}, and its history has been
     * read up to the log index {@code index}.
     */
    private record Position(Duration notBefore, long index) {}

    /**
     * Creates a meter that ignores the fences before now.
     *
     * @param clock the ledger's clock
     * @throws dev.jangada.client.JangadaException if no leader answers
     */
    public CostMeter(MasterClient client, CostLedger ledger, Supplier<Duration> clock) {
        this.client = client;

        this.ledger = ledger;
        this.clock = clock;
        this.lastReading = clock.get();
        this.lastEvent =
                client
                        .ask(ClientGrpc.getListEventsMethod(), ListEventsRequest.getDefaultInstance())
                        .getEventsList()
                        .stream()
                        .mapToLong(EventInfo::getSequence)
                        .max()
                        .orElse(0);
    }

    /**
     * Charges the losses since the last reading.
     *
     * @param jobs the ids of the jobs to examine
     * @throws dev.jangada.client.JangadaException if no leader answers; the next reading then includes these losses
     */
    public void read(List<String> jobs) {
        Duration now = clock.get();
        readFences();
        for (String job : jobs) {
            if (!ended.contains(job)) {
                readHistory(job);
            }
        }
        lastReading = now;
    }

    private void readFences() {
        ListEventsResponse page;
        do {
            ListEventsRequest request = ListEventsRequest.newBuilder()
                    .setKind("WORKER_LOST")
                    .setAfter(lastEvent)
                    .build();
            page = client.ask(ClientGrpc.getListEventsMethod(), request);
            for (EventInfo fence : page.getEventsList()) {
                ledger.charge(Loss.of(fence), lastReading);
                rollbacks.workerLost(fence);
                lastEvent = fence.getSequence();
            }
        } while (page.getMore());
    }

    private void readHistory(String job) {
        Position before = open.getOrDefault(job, new Position(lastReading, 0));
        ExplainJobResponse explanation = client.explain(job);
        long index = before.index();
        for (HistoryEntry entry : explanation.getHistoryList()) {
            if (entry.getIndex() > before.index()) {
                Loss.of(job, entry).ifPresent(loss -> ledger.charge(loss, before.notBefore()));
                rollbacks.whyAvoidable(explanation, entry).ifPresent(why -> ledger.avoidable(why, before.notBefore()));
                index = entry.getIndex();
            }
        }
        if (explanation.getJob().getFinishedAtMillis() > 0) {
            open.remove(job);
            ended.add(job);
        } else {
            open.put(job, new Position(before.notBefore(), index));
        }
    }
}
