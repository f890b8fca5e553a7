package dev.jangada.chaos.run;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.JobLedger;
import dev.jangada.chaos.check.MachineLoad.Deadline;
import dev.jangada.chaos.mix.JobMix;
import dev.jangada.chaos.mix.MixedJob;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.RefusedException;
import dev.jangada.client.WaitTimedOutException;
import dev.jangada.common.DaemonThreads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * The clients of a chaos run. Each has its own thread, repeatedly submits jobs from the {@link JobMix}, and records
 * their outcomes in the {@link JobLedger}. Thread-safe.
 */
final class Workload implements AutoCloseable {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
    private static final int SHORTEST_REST_MILLIS = 200;
    private static final int LONGEST_REST_MILLIS = 1_500;

    private final JobMix mix;
    private final JobLedger ledger;
    private final CheckResults findings;
    private final Jangada client;
    private final Jangada otherClient;
    private final FaultLoop.Limit jobLimit;
    private final JobWaits waits;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("chaos-client"));
    private volatile boolean isKeepingTable;

    /**
     * Creates a workload without clients.
     *
     * @param addresses the addresses of the masters
     * @param jobLimit how long a job may take
     */
    Workload(
            JobMix mix,
            JobLedger ledger,
            CheckResults findings,
            String addresses,
            FaultLoop.Limit jobLimit,
            JobWaits waits) {
        this.mix = mix;
        this.ledger = ledger;
        this.findings = findings;
        this.jobLimit = jobLimit;
        this.waits = waits;
        this.client = Jangada.connect(addresses, CALL_TIMEOUT);
        this.otherClient = Jangada.connect(addresses, CALL_TIMEOUT);
    }

    /** Starts a client. The seed determines its jobs. */
    void begin(long seed) {
        threads.execute(() -> submitForEver(new Random(seed)));
    }

    /** Starts a client that keeps a table in a directory, and reports the number of its nights when it stops. */
    void beginTable(Path directory, long seed, int nights, IntConsumer done) {
        NightlyTable table = new NightlyTable(directory, client, findings, jobLimit, seed);
        isKeepingTable = true;
        threads.execute(() -> {
            try {
                done.accept(table.run(nights, () -> stopping.getCount() == 0));
            } finally {
                isKeepingTable = false;
            }
        });
    }

    /** Returns whether the client of {@link #beginTable} has nights left. */
    boolean isKeepingTable() {
        return isKeepingTable;
    }

    private void submitForEver(Random random) {
        try {
            submitUntilStopped(random);
        } catch (IllegalStateException e) {
            if (stopping.getCount() > 0) {
                throw e;
            }
            // Otherwise the run was aborted, and the client was closed while this thread used it.
        }
    }

    private void submitUntilStopped(Random random) {
        boolean keepGoing = true;
        while (keepGoing) {
            List<MixedJob> jobs = mix.draw(random);
            List<Optional<JobHandle>> handles = jobs.stream().map(this::submit).toList();
            for (int i = 0; i < jobs.size(); i++) {
                MixedJob job = jobs.get(i);
                handles.get(i).ifPresent(handle -> follow(job, handle));
            }
            int rest = SHORTEST_REST_MILLIS + random.nextInt(LONGEST_REST_MILLIS);
            keepGoing = !isStoppedWithin(Duration.ofMillis(rest));
        }
    }

    private boolean isStoppedWithin(Duration time) {
        try {
            return stopping.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Submits a job, retrying until it is acknowledged. Returns empty if it is refused or the job timeout passes. */
    Optional<JobHandle> submit(MixedJob job) {
        ledger.expect(job.token(), job.expectation(), Optional.of(job.output()));
        if (job.isSubmittedTwice()) {
            threads.execute(() -> submitBy(otherClient, job));
        }
        return submitBy(client, job);
    }

    private Optional<JobHandle> submitBy(Jangada by, MixedJob job) {
        Duration begin = waits.now();
        Deadline deadline = jobLimit.start();
        while (!deadline.isOver()) {
            try {
                JobHandle handle = by.submit(job.job());
                waits.waitedSince(begin);
                ledger.acknowledged(job.token(), handle.id());
                return Optional.of(handle);
            } catch (JangadaException e) {
                // A master whose disk a fault has filled refuses jars until the fault is healed.
                if (e instanceof RefusedException refusal && refusal.reason() == RefusedException.Reason.NO_SPACE) {
                    boolean unused = isStoppedWithin(Duration.ofSeconds(1));
                } else if (!e.retryable()) {
                    findings.violated(
                            refused(e), "the submission of " + job.token() + " was refused: " + e.getMessage());
                    return Optional.empty();
                } else if (e instanceof RefusedException) {
                    boolean unused = isStoppedWithin(Duration.ofSeconds(1));
                }
            }
        }
        findings.violated(
                Check.RECOVERS_IN_TIME,
                job.token() + " was not acknowledged within " + jobLimit.bound().toSeconds() + " s");
        return Optional.empty();
    }

    private static Check refused(JangadaException e) {
        if (e instanceof RefusedException refusal) {
            if (refusal.reason() == RefusedException.Reason.DATA_LOSS) {
                return Check.JOBS_KEPT;
            }
            if (refusal.reason() == RefusedException.Reason.TOKEN_CONFLICT) {
                return Check.ONE_JOB_PER_TOKEN;
            }
        }
        return Check.OTHERS_UNHARMED;
    }

    /** Waits for a job to end, and cancels it first if the mix says so. Returns whether it was seen to end. */
    boolean follow(MixedJob job, JobHandle handle) {
        job.cancelAfter().ifPresent(after -> {
            boolean unused = isStoppedWithin(after);
            cancel(handle);
        });
        Consumer<JobStatus> watcher = waits.watcher();
        Deadline deadline = jobLimit.start();
        while (!deadline.isOver()) {
            try {
                JobStatus end =
                        handle.watch(watcher::accept, deadline.remaining().plusMillis(1));
                watcher.accept(end);
                ledger.observe(end);
                return true;
            } catch (WaitTimedOutException e) {
                // The loop continues if an overload has extended the deadline.
            } catch (JangadaException e) {
                if (!e.retryable()) {
                    findings.violated(
                            e instanceof RefusedException ? Check.JOBS_KEPT : Check.OTHERS_UNHARMED,
                            "watching " + handle + " (" + job.token() + ") failed: " + e.getMessage());
                    return false;
                }
            }
        }
        findings.violated(
                Check.RECOVERS_IN_TIME,
                handle + " (" + job.token() + ") did not end within "
                        + jobLimit.bound().toSeconds() + " s");
        return false;
    }

    private void cancel(JobHandle handle) {
        try {
            var unused = handle.cancel("by the chaos run");
        } catch (JangadaException e) {
            // The job has ended, or there is no leader at the moment. The expectation allows both outcomes.
        }
    }

    /** Returns a client for the checks. */
    Jangada client() {
        return client;
    }

    /** Makes the clients stop after their current jobs. */
    void stop() {
        stopping.countDown();
    }

    /** Stops the clients and waits for them. Returns false on timeout. */
    boolean awaitStopped(Deadline deadline) throws InterruptedException {
        stop();
        threads.shutdown();
        while (!threads.awaitTermination(1, TimeUnit.SECONDS)) {
            if (deadline.isOver()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        stop();
        threads.shutdownNow();
        client.close();
        otherClient.close();
    }
}
