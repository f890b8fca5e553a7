package dev.jangada.console.monitor;

import com.codahale.metrics.Timer;
import dev.jangada.common.DaemonThreads;
import dev.jangada.console.view.diagnosis.ClusterDiagnosis;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.leader.CurrentLeadership;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.LogClock;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.master.view.WorkerView;
import dev.jangada.protocol.v1.MasterInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this master's {@link MetricHistory} current. The leader takes a sample every two seconds, and each follower
 * fetches the new samples from it. A new leader first fetches what each follower has, because it may have just
 * restarted. Samples do not pass through the Raft log, so they cause no writes. The recorder's own thread owns its
 * state.
 */
public final class MetricRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetricRecorder.class);

    /** The changes within this time cause one count of the busy slots. */
    private static final long COUNT_DELAY_MILLIS = 40;

    private final ReplicatedCore core;
    private final CurrentLeadership currentLeadership;
    private final PeerCalls peers;
    private final Supplier<List<MasterInfo>> masters;
    private final Timer commits;
    private final EndedAttempts attempts;
    private final MetricHistory history;
    private final MetricSampler sampler = new MetricSampler();
    private final BusySlots busySlots = new BusySlots(LogClock.monotonicMillis());
    private final AtomicBoolean isCountScheduled = new AtomicBoolean();
    private final ScheduledExecutorService thread = DaemonThreads.scheduler("metric-history");

    private final Map<String, Source> sources = new HashMap<>();

    /** What this master has fetched from another one. */
    private static final class Source {
        private long untilMillis;
        private long completeInTerm;
        private boolean isFetching;
    }

    /**
     * Starts the recorder's thread.
     *
     * @param masters supplies the leader's latest survey of the masters, without blocking
     * @param commits measures the time from proposing a log entry to applying it
     */
    public MetricRecorder(
            ReplicatedCore core,
            CurrentLeadership currentLeadership,
            PeerCalls peers,
            Supplier<List<MasterInfo>> masters,
            Timer commits,
            EndedAttempts attempts,
            MetricHistory history) {
        this.core = core;
        this.currentLeadership = currentLeadership;
        this.peers = peers;
        this.masters = masters;
        this.commits = commits;
        this.attempts = attempts;
        this.history = history;
        long period = MetricHistory.PERIOD_MILLIS;
        var unused = thread.scheduleAtFixedRate(
                this::tick, period - System.currentTimeMillis() % period, period, TimeUnit.MILLISECONDS);
    }

    /** Notes that attempts may have begun or ended. Any thread may call it, and it does not block. */
    public void stateChanged() {
        try {
            if (isCountScheduled.compareAndSet(false, true)) {
                var unused = thread.schedule(this::countBusySlots, COUNT_DELAY_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("the recorder is closed, so the busy slots are not counted", e);
        }
    }

    private void countBusySlots() {
        isCountScheduled.set(false);
        busySlots.set(core.read(BusySlots::count), LogClock.monotonicMillis());
    }

    private void tick() {
        try {
            Optional<LeaderSession> leader = currentLeadership.session();
            Map<Metric, Double> rates = attempts.takeRates();
            countBusySlots();
            Map<String, Double> busy = busySlots.takeMeans(LogClock.monotonicMillis());
            leader.ifPresent(session -> sample(session.soft(), busy, rates));
            Leadership here = core.leadership();
            List<MasterAddress> others = peers.others();
            sources.keySet().retainAll(others.stream().map(MasterAddress::id).toList());
            for (MasterAddress other : others) {
                Source source = sources.computeIfAbsent(other.id(), id -> new Source());
                boolean isLeader = here.leader().map(MasterAddress::id).equals(Optional.of(other.id()));
                if (!source.isFetching && (leader.isPresent() ? source.completeInTerm != here.term() : isLeader)) {
                    fetch(other, source, here.term());
                }
            }
        } catch (RuntimeException e) {
            if (!thread.isShutdown()) {
                LOG.warn("could not record the metrics; will retry", e);
            }
        }
    }

    private void sample(SoftState soft, Map<String, Double> busy, Map<Metric, Double> rates) {
        long now = core.dateMillis();
        long period = MetricHistory.PERIOD_MILLIS;
        history.record(sampler.sample(
                (now + period / 2) / period * period,
                core.read(state -> WorkerView.all(state, soft, LogClock.monotonicMillis(), soft.nowMillis(state))),
                busy,
                core.read(ClusterDiagnosis::runnableTasks),
                rates,
                masters.get(),
                commits.getSnapshot()));
    }

    /** A failed call is repeated at the next tick. */
    private void fetch(MasterAddress other, Source source, long term) {
        source.isFetching = true;
        var unused = peers.samples(other, source.untilMillis)
                .whenCompleteAsync(
                        (page, failure) -> {
                            source.isFetching = false;
                            if (failure == null) {
                                history.merge(page.getSamplesList());
                                page.getSamplesList().forEach(sample -> source.untilMillis = sample.getAtMillis());
                                if (page.getMore()) {
                                    fetch(other, source, term);
                                } else {
                                    source.completeInTerm = term;
                                }
                            }
                        },
                        thread);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
