package dev.jangada.chaos.run;

import dev.jangada.chaos.check.HealthProbe;
import dev.jangada.chaos.check.JobLedger;
import dev.jangada.chaos.check.ReplicaHashCheck;
import dev.jangada.chaos.run.Timeline.Kind;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.MastersStatus.Failover;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Polls the cluster during a run. It samples the state hashes, records elections and compares the job list with the
 * ledger. It runs on its own thread, and its results may be read after {@link #stop}.
 */
final class Monitor implements Runnable {
    private static final long LOOK_EVERY_MILLIS = 500;
    private static final int LIST_JOBS_EVERY = 6;

    private final HealthProbe health;
    private final Jangada client;
    private final JobLedger ledger;
    private final ReplicaHashCheck hashes;
    private final Timeline timeline;
    private final Map<Long, Failover> failovers = new TreeMap<>();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);

    Monitor(HealthProbe health, Jangada client, JobLedger ledger, ReplicaHashCheck hashes, Timeline timeline) {
        this.health = health;
        this.client = client;
        this.ledger = ledger;
        this.hashes = hashes;
        this.timeline = timeline;
    }

    @Override
    public void run() {
        int round = 0;
        try {
            while (!stopping.await(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS)) {
                masters().ifPresent(this::look);
                if (++round % LIST_JOBS_EVERY == 0) {
                    compareJobs();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            stopped.countDown();
        }
    }

    /** Prefers the open connection, because a TLS handshake for each look takes a large share of a small machine. */
    private Optional<MastersStatus> masters() {
        try {
            return Optional.of(client.mastersWithHashes())
                    .filter(view -> view.leader().isPresent())
                    .or(health::masters);
        } catch (JangadaException e) {
            return Optional.empty(); // No master answers.
        }
    }

    private void look(MastersStatus masters) {
        hashes.sample(masters);
        masters.lastFailover().ifPresent(failover -> {
            Failover before = failovers.put(failover.term(), failover);
            if (before == null && !failover.previousLeader().isEmpty()) {
                timeline.add(
                        Kind.ELECTION,
                        failover.leader() + " leads term " + failover.term() + " after " + failover.previousLeader()
                                + ", " + failover.outage().toMillis() + " ms without a leader");
            }
        });
    }

    private void compareJobs() {
        try {
            ledger.compare(ledger.snapshot(), client.jobs(0));
        } catch (JangadaException e) {
            if (!e.retryable()) {
                timeline.add(Kind.NOTE, "the jobs cannot be listed: " + e.getMessage());
            }
        }
    }

    /** Stops the thread and waits for it. */
    void stop() throws InterruptedException {
        stopping.countDown();
        stopped.await();
    }

    /** Returns the observed leader changes in term order, without the first election. */
    List<Failover> failovers() {
        List<Failover> changes = new ArrayList<>(failovers.values());
        changes.removeIf(failover -> failover.previousLeader().isEmpty());
        return changes;
    }
}
