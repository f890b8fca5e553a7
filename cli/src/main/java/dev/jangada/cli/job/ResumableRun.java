package dev.jangada.cli.job;

import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JangadaException;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle.ResumeOptions;
import dev.jangada.client.RefusedException;
import dev.jangada.client.internal.rpc.ClientTimeouts;
import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.client.internal.shipping.JobSettings;
import dev.jangada.embedded.EmbeddedCluster;
import dev.jangada.protocol.v1.JobInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * An embedded cluster with a state directory. Before the process ends, it pauses its job and stores the finished work.
 * The command's thread and the shutdown hook may both do that, under the lock of this object.
 */
final class ResumableRun implements AutoCloseable {
    /** No process is left to clean up an expired job, so expiry would only destroy the work when the user returns. */
    private static final Duration HOLD_TIME = Duration.ofDays(365);
    /** The process ends without the remaining outputs if none is stored for this long. */
    private static final Duration STORE_TIMEOUT = Duration.ofMinutes(2);

    private final Terminal terminal;
    private final Path directory;
    private final EmbeddedCluster cluster;
    private final MasterClient client;
    private @Nullable String job;
    /** Whether a resume has not been accepted. Its refusal says what to do, so no general advice is printed. */
    private volatile boolean isRefused;

    ResumableRun(Terminal terminal, Path directory) {
        this.terminal = terminal;
        this.directory = directory;
        HeapCollector.start(terminal);
        this.cluster = EmbeddedCluster.start(directory);
        this.client = new MasterClient(cluster.masters(), ClientTimeouts.DEFAULT, terminal::printMessage);
    }

    /** Starts the cluster of an earlier run. */
    static ResumableRun reopen(Terminal terminal, Path directory) {
        if (!EmbeddedCluster.hasState(directory)) {
            throw CommandException.usage(
                    directory + " is not a state directory: name the one that was given to jangada run --state-dir");
        }
        return new ResumableRun(terminal, directory);
    }

    /** Returns the job with the defaults of a run that can be resumed. */
    static Job withDefaults(Job job) {
        return job.holdAfter(JobSettings.of(job).holdAfter().orElse(Duration.ZERO))
                .holdFor(JobSettings.of(job).holdFor().orElse(HOLD_TIME));
    }

    MasterClient client() {
        return client;
    }

    /** Returns a waiter for a job, which is suspended if it has not ended when this process does. */
    synchronized JobWaiter attach(String id) {
        job = id;
        cluster.onExit(exit -> {
            InterruptHook.markEnding();
            terminal.err().println();
            exit.ifPresent(call -> terminal.printMessage(call.message()));
            suspend();
            return exit.isPresent() && terminal.ofOwnProcess() ? OptionalInt.of(ExitCode.FAILED) : OptionalInt.empty();
        });
        return new JobWaiter(terminal, client, id, Optional.empty());
    }

    /** Resumes a job and returns its waiter. A job whose process was killed is still running. */
    JobWaiter resume(String id, ResumeOptions changes, boolean isDryRun, OutputOption form) {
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
            if (isDryRun || !changes.equals(ResumeOptions.NONE)) {
                throw e;
            }
            return waiter; // All of its steps have finished.
        }
        isRefused = true;
        waiter.resume(changes, isDryRun, Optional.empty(), form);
        isRefused = isDryRun;
        return waiter;
    }

    /** Cancels a job and waits for its cleanup. */
    JobInfo cancel(String id, String reason, boolean force) {
        client.cancel(id, reason, force);
        return client.watch(id, within(STORE_TIMEOUT));
    }

    private synchronized void suspend() {
        String id = job;
        job = null;
        try {
            if (id == null || StatusDecoder.job(client.job(id)).isTerminal()) {
                return;
            }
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
                JobWaiter.printResumeCommand(terminal, StatusDecoder.job(info), " --state-dir " + directory);
            }
        } catch (JangadaException e) {
            terminal.printMessage("some work of " + id + " may run again (" + e.getMessage()
                    + "). Resume it: jangada jobs resume " + id + " --state-dir " + directory);
        }
    }

    private static JobWatch.Options within(Duration limit) {
        return new JobWatch.Options(Optional.of(limit), info -> {}, notice -> {});
    }

    @Override
    public void close() {
        try (cluster;
                client) {
            suspend();
        }
    }
}
