package dev.jangada.cli.job;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JangadaException;
import dev.jangada.client.Job;
import dev.jangada.client.RefusedException;
import dev.jangada.client.internal.rpc.ClientTimeouts;
import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.client.internal.shipping.JobResumption;
import dev.jangada.client.internal.shipping.JobSettings;
import dev.jangada.common.ShellWords;
import dev.jangada.embedded.EmbeddedCluster;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The embedded cluster of a command or a session. Before the process ends, it cancels its jobs. With a state directory,
 * it pauses them instead and stores their finished work. The command's thread and the shutdown hook may both do that,
 * under the lock of this object.
 */
public final class EmbeddedRun implements AutoCloseable {
    private static final Duration CANCEL_WAIT = Duration.ofSeconds(5);
    /** No process is left to clean up an expired job, so expiry would only destroy the work when the user returns. */
    private static final Duration HOLD_TIME = Duration.ofDays(365);
    /** The process ends without the remaining outputs if none is stored for this long. */
    private static final Duration STORE_TIMEOUT = Duration.ofMinutes(2);

    private final Terminal terminal;
    private final @Nullable Path directory;
    private final EmbeddedCluster cluster;
    private final MasterClient client;
    private Runnable stopJobs = () -> {};
    /** Whether a resume has not been accepted. Its refusal says what to do, so no general advice is printed. */
    private volatile boolean isRefused;

    /**
     * Starts the cluster.
     *
     * @param warehouse is present if a console may be served, and names the data sets that it lists
     */
    public EmbeddedRun(
            Terminal terminal, ClusterOptions options, @Nullable Path directory, Optional<String> warehouse) {
        this.terminal = terminal;
        this.directory = directory;
        HeapCollector.start(terminal);
        this.cluster = directory == null
                ? warehouse.map(EmbeddedCluster::startForConsole).orElseGet(EmbeddedCluster::start)
                : EmbeddedCluster.start(directory);
        this.client = options.client(terminal, cluster.masters(), ClientTimeouts.DEFAULT);
    }

    /** Starts the cluster of an earlier run. */
    static EmbeddedRun reopen(Terminal terminal, ClusterOptions options, Path directory) {
        if (!EmbeddedCluster.hasState(directory)) {
            throw CommandException.usage(
                    directory + " is not a state directory: name the one that was given to jangada run --state-dir");
        }
        return new EmbeddedRun(terminal, options, directory, Optional.empty());
    }

    /** Returns the job with the defaults of a run that can be resumed. */
    static Job withDefaults(Job job) {
        return job.holdAfter(JobSettings.of(job).holdAfter().orElse(Duration.ZERO))
                .holdFor(JobSettings.of(job).holdFor().orElse(HOLD_TIME));
    }

    public MasterClient client() {
        return client;
    }

    /** Returns a waiter for a job, which is stopped if it has not ended when this process does. */
    JobWaiter attach(String id) {
        beforeEnd(() -> stop(id, terminal::printMessage));
        return new JobWaiter(terminal, client, id, Optional.empty());
    }

    /** Stops all jobs before this process ends, and only then their waiters, which delete temporary outputs. */
    public void attachAll(Runnable stopWaiters) {
        beforeEnd(() -> {
            stopAll();
            stopWaiters.run();
            stopAll(); // A job may have been submitted in the meantime.
        });
    }

    /** If user code called {@code System.exit}, its exit code is replaced by {@link ExitCode#FAILED}. */
    private synchronized void beforeEnd(Runnable stop) {
        stopJobs = stop;
        cluster.onExit(exit -> {
            InterruptHook.markEnding();
            terminal.err().println();
            exit.ifPresent(call -> terminal.printMessage(call.message()));
            stopJobs();
            return exit.isPresent() && terminal.ofOwnProcess() ? OptionalInt.of(ExitCode.FAILED) : OptionalInt.empty();
        });
    }

    /** Resumes a job and returns its waiter. A job whose process was killed is still running. */
    JobWaiter resume(String id, JobResumption request, OutputOption form) {
        JobInfo info = client.job(id);
        if (StatusDecoder.job(info).isTerminal()) {
            throw new CommandException(
                    ExitCode.FAILED,
                    id + " is " + info.getState() + " and cannot be resumed: start a new job with jangada run",
                    null);
        }
        JobWaiter waiter = attach(id);
        try {
            client.pause(id);
        } catch (RefusedException e) {
            if (!request.equals(JobResumption.UNCHANGED)) {
                throw e;
            }
            return waiter; // All of its steps have finished.
        }
        isRefused = true;
        waiter.resume(request, Optional.empty(), form);
        isRefused = request.isDryRun();
        return waiter;
    }

    /** Cancels a job and waits for its cleanup. */
    JobInfo cancel(String id, String reason, boolean force) {
        client.cancel(id, reason, force);
        return client.watch(id, within(STORE_TIMEOUT));
    }

    private synchronized void stopJobs() {
        stopJobs.run();
        stopJobs = () -> {};
    }

    /** Stops the jobs in parallel, because the cleanup of one may need the slots of another. */
    private void stopAll() {
        client.jobs(0).stream()
                .filter(job -> !StatusDecoder.job(job).isTerminal())
                .map(job -> CompletableFuture.runAsync(
                        () -> stop(job.getId(), cancelled -> {}), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void stop(String id, Consumer<String> cancelled) {
        try (MasterClient quick = client.share(Optional.of(ClientTimeouts.of(CANCEL_WAIT)), notice -> {})) {
            JobInfo job = (directory == null ? quick : client).job(id);
            if (StatusDecoder.job(job).isTerminal()) {
                return;
            } else if (directory != null && job.hasOutput() && !job.getOutput().hasResult()) {
                suspend(id);
                return;
            } else if (job.getState() != JobPhase.FAILING) {
                quick.cancel(id, "interrupted");
            }
            boolean hasSucceeded = quick.watch(id, within(CANCEL_WAIT)).getState() == JobPhase.SUCCEEDED;
            cancelled.accept(id + (hasSucceeded ? " had succeeded already" : " is cancelled; nothing was published"));
        } catch (JangadaException e) {
            terminal.printMessage(
                    directory == null
                            ? id + " ends with this process: " + e.getMessage()
                            : "some work of " + id + " may run again (" + e.getMessage()
                                    + "). Resume it: jangada jobs resume " + id + " --state-dir "
                                    + ShellWords.quote(directory));
        }
    }

    private void suspend(String id) {
        JobInfo info = client.pause(id);
        if (info.getSuspension().getUnstoredOutputs() > 0) {
            terminal.printMessage("storing the finished work of " + id);
        }
        while (info.getSuspension().getUnstoredOutputs() > 0) {
            int left = info.getSuspension().getUnstoredOutputs();
            info = client.watch(
                    id, within(STORE_TIMEOUT), now -> now.getSuspension().getUnstoredOutputs() < left);
        }
        if (!isRefused) {
            JobWaiter.printResumeCommand(
                    terminal, StatusDecoder.job(info), " --state-dir " + ShellWords.quote(String.valueOf(directory)));
        }
    }

    private static JobWatch.Options within(Duration limit) {
        return new JobWatch.Options(Optional.of(limit), info -> {}, notice -> {});
    }

    @Override
    public void close() {
        try (cluster;
                client) {
            stopJobs();
        }
    }
}
