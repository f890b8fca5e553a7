package dev.jangada.master.grpc.service;

import dev.jangada.common.DaemonThreads;
import dev.jangada.core.JobId;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.leader.JobObserver;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.LogClock;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.master.view.JobView;
import dev.jangada.master.view.ResponseDates;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobResponse;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Streams job updates to watching clients. A state change is sent immediately, and other changes a few times per
 * second. A client that falls behind receives only the latest update.
 *
 * <p>One internal thread owns the watches. The public methods are thread-safe.
 */
public final class JobWatches implements JobObserver, AutoCloseable {
    private static final int WATCHES_MAX = 1_000;
    private static final long PAUSE_MILLIS = 200;

    private final ReplicatedCore core;
    private final String clusterId;
    private final ScheduledThreadPoolExecutor thread;
    private final Map<JobId, Set<Watch>> watches = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();

    public JobWatches(ReplicatedCore core, String clusterId) {
        this.core = core;
        this.clusterId = clusterId;
        this.thread = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("job-watches"));
        thread.setRemoveOnCancelPolicy(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** One client's watch on one job. Owned by the internal thread. */
    static final class Watch {
        private final LeaderSession leader;
        private final JobId job;
        private final ServerCallStreamObserver<JobResponse> call;
        private boolean isOver;
        private boolean isScheduled;
        private boolean isBehind;
        private long nextMillis;
        private @Nullable JobInfo last;

        private Watch(LeaderSession leader, JobId job, ServerCallStreamObserver<JobResponse> call) {
            this.leader = leader;
            this.job = job;
            this.call = call;
        }
    }

    /** Opens a watch. Nothing is sent until {@link #begin} is called. */
    Watch open(LeaderSession leader, JobId job, ServerCallStreamObserver<JobResponse> call) {
        if (count.incrementAndGet() > WATCHES_MAX) {
            count.decrementAndGet();
            throw Errors.exception(
                    ErrorCode.OVERLOADED,
                    "the leader is already serving " + WATCHES_MAX + " job watches: poll the job instead");
        }
        Watch watch = new Watch(leader, job, call);
        call.setOnCancelHandler(() -> run(() -> remove(watch)));
        call.setOnReadyHandler(() -> run(() -> catchUp(watch)));
        return watch;
    }

    /** Sends the job's current state, and then its changes. */
    void begin(Watch watch) {
        run(() -> {
            if (!watch.isOver) {
                watches.computeIfAbsent(watch.job, job -> new HashSet<>()).add(watch);
                send(watch);
            }
        });
    }

    /** Closes a watch with the error {@code why}. */
    void end(Watch watch, StatusRuntimeException why) {
        run(() -> {
            if (!watch.isOver) {
                remove(watch);
                watch.call.onError(why);
            }
        });
    }

    @Override
    public void changed(Set<JobId> jobs, boolean isUrgent) {
        if (watches.isEmpty()) {
            return;
        }
        for (JobId job : jobs) {

            if (watches.containsKey(job)) {
                run(() -> watches.getOrDefault(job, Set.of()).forEach(watch -> schedule(watch, isUrgent)));
            }
        }
    }

    /** Closes all watches. Their clients resume at the next leader. */
    @Override
    public void termOver(ErrorDetail why) {
        run(() -> {
            for (Set<Watch> some : Set.copyOf(watches.values())) {
                for (Watch watch : Set.copyOf(some)) {
                    remove(watch);
                    watch.call.onError(Errors.exception(why));
                }
            }
        });
    }

    @Override
    public void close() {
        thread.shutdown();
    }

    private void run(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException e) {
            // This master is stopping, which closes its connections anyway.
        }
    }

    private void remove(Watch watch) {
        if (!watch.isOver) {
            watch.isOver = true;
            count.decrementAndGet();
            Set<Watch> others = watches.get(watch.job);
            if (others != null && others.remove(watch) && others.isEmpty()) {
                watches.remove(watch.job);
            }
        }
    }

    private void catchUp(Watch watch) {
        if (watch.isBehind) {
            send(watch);
        }
    }

    private void schedule(Watch watch, boolean isUrgent) {
        long wait = isUrgent ? 0 : watch.nextMillis - LogClock.monotonicMillis();
        if (wait <= 0) {
            thread.execute(() -> send(watch)); // deferred: sending may modify the set being iterated
        } else if (!watch.isScheduled) {
            watch.isScheduled = true;
            var unused = thread.schedule(
                    () -> {
                        watch.isScheduled = false;
                        send(watch);
                    },
                    wait,
                    TimeUnit.MILLISECONDS);
        }
    }

    private void send(Watch watch) {
        if (watch.isOver) {
            return;
        }
        watch.isBehind = !watch.call.isReady();
        if (watch.isBehind) {
            return;
        }
        watch.nextMillis = LogClock.monotonicMillis() + PAUSE_MILLIS;
        AppliedCore.LogPosition place = core.applied();
        Optional<JobUpdate> shown = core.read(state -> state.job(watch.job).map(job -> shown(job, state, watch)));
        if (shown.isEmpty()) {
            remove(watch);
            watch.call.onError(core.read(state -> ClientService.unknown(watch.job, state)));
            return;
        }
        JobInfo info = shown.get().info();
        if (watch.last == null || !info.equals(watch.last)) {
            watch.last = info;
            watch.call.onNext(JobResponse.newBuilder()
                    .setHeader(RequestGuard.header(clusterId, core, place))
                    .setJob(info)
                    .build());
        }
        if (shown.get().isEnded()) {
            remove(watch);
            watch.call.onCompleted();
        }
    }

    private record JobUpdate(JobInfo info, boolean isEnded) {}

    private static JobUpdate shown(Job job, ClusterState state, Watch watch) {
        return new JobUpdate(
                ResponseDates.of(JobView.details(job, state, watch.leader.soft()), state.dates()), job.isEnded());
    }
}
