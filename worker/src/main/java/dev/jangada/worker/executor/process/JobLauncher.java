package dev.jangada.worker.executor.process;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorSetup;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.PoisonRecord;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobLoader;
import dev.jangada.worker.local.CurrentRecordFile;
import dev.jangada.worker.local.JobDirectory;
import dev.jangada.worker.local.KeptOutputs;
import dev.jangada.worker.local.SandboxDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains the child JVMs of one job on one worker. With a sandbox, they share one {@link SandboxDirectory} that no
 * other job can see. The first child may be a spare, whose directory the job adopts. Later children are started for the
 * job, because a spare cannot see its files. A job with a {@link JobScope} never gets a spare. Thread-safe.
 */
final class JobLauncher {
    private static final Logger LOG = LoggerFactory.getLogger(JobLauncher.class);

    private final String job;
    private final ExecutorContext context;

    /** The executors that need the directory: the job's main executor, and those of isolated attempts. */
    private final Set<JobExecutor> users = ConcurrentHashMap.newKeySet();

    /** Written under the lock. Read without it, because a launch holds the lock for a long time. */
    private volatile @Nullable SandboxDirectory directory;

    /** A child, and its setup message. */
    record Launched(ChildProcess child, ExecutorSetup setup) {}

    JobLauncher(String job, ExecutorContext context) {
        this.job = job;
        this.context = context;
    }

    /** Keeps the job's directory until an executor has closed, even if it never launches a child. Does not block. */
    void keepFor(JobExecutor user) {
        users.add(user);
    }

    /** Takes a spare child or starts one. Blocks while the job's artifacts are fetched. */
    Launched launch(
            JobExecutor user, ChildExecutor.Resources resources, JobDescription step, boolean isConfined, Path log)
            throws IOException {
        JobRequest request = step.getRequest();
        List<Path> jars = resources.artifacts().paths(request.getArtifactsList());
        Sandbox sandbox = resources.commandBuilder().sandbox();
        JobScope scope = isConfined ? JobScope.of(step, sandbox, context) : null;
        synchronized (this) {
            users.add(user);
            ChildProcess child = directory == null && scope == null ? adoptSpare(resources, request, log) : null;
            try {
                if (child == null && directory == null) {
                    assign(resources.commandBuilder().newDirectory(context), true);
                }
                SandboxDirectory own = directory;
                ExecutorSetup setup = setup(own, own == null ? jars : own.addJars(jars), scope != null);
                return new Launched(
                        child == null ? resources.commandBuilder().start(context, own, scope, log, List.of()) : child,
                        setup);
            } catch (IOException e) {
                if (child != null) {
                    child.kill();
                }
                throw e;
            }
        }
    }

    private @Nullable ChildProcess adoptSpare(ChildExecutor.Resources resources, JobRequest request, Path log)
            throws IOException {
        if (resources.commandBuilder().sandbox().isEnabled() && KeptOutputs.existFor(context.directory(), job)) {
            return null;
        }
        ChildProcess spare =
                resources.spares().take(JobLoader.isBuiltIn(request), log).orElse(null);
        SandboxDirectory own = spare == null ? null : spare.directory();
        if (spare == null || own == null) {
            return spare;
        }
        if (!own.retain()) {
            return null; // The spare has just exited.
        }
        try {
            assign(own, false);
            return spare;
        } catch (IOException e) {
            spare.kill();
            throw e;
        }
    }

    /** Assigns a sandbox directory to the job, and takes over the caller's reference. */
    private void assign(@Nullable SandboxDirectory own, boolean isNew) throws IOException {
        if (own != null) {
            try {
                if (isNew) {
                    own.addKeptOutputs(job);
                }
                own.assign(job);
                directory = own;
            } catch (IOException e) {
                own.release();
                throw e;
            }
        }
    }

    private ExecutorSetup setup(@Nullable SandboxDirectory own, List<Path> jars, boolean isConfined) {
        String memory = own == null
                ? context.memory().directory()
                : own.writableMemory().map(Path::toString).orElse("");
        return ExecutorSetup.newBuilder()
                .setWorker(context.worker())
                .setHostId(context.hostId())
                .setDirectory(root(own).toString())
                .setSlots(context.slots())
                .setAttemptMemoryBytes(context.attemptMemoryBytes())
                .setOutputMemory(memory)
                .setOutputMemoryForAll(context.memory().isForAll())
                .addAllDisks((own == null ? context.disks() : own.writableDisks())
                        .stream().map(Path::toString).toList())
                .setCacheBytes(isConfined ? 0 : context.cacheBytes()) // The cache holds the inputs of other jobs.
                .addAllArtifacts(jars.stream().map(Path::toString).toList())
                .build();
    }

    private Path root(@Nullable SandboxDirectory own) {
        return own == null ? context.directory() : own.writable();
    }

    /** Moves the log of a finished attempt from the sandbox to the worker's logs. */
    void keepLog(AttemptRef attempt) {
        SandboxDirectory own = directory;
        if (own != null) {
            own.keepLog(attempt);
        }
    }

    /** Moves a JVM crash report, if there is one, next to the executor's log. */
    void keepCrashReport(Path executorLog) {
        SandboxDirectory own = directory;
        if (own != null) {
            own.keepCrashReport(executorLog);
        }
    }

    /** Returns the last record that an attempt passed to user code, if the job may skip records. */
    Optional<PoisonRecord> lastRecord(AttemptRef attempt) {
        return CurrentRecordFile.read(
                JobDirectory.of(root(directory), context.worker().getEpoch(), attempt.getJob())
                        .mark(attempt));
    }

    /**
     * Deletes the job's files from the sandbox of an executor's child. Returns whether that child may now run another
     * job.
     */
    synchronized boolean vacate(JobExecutor user) {
        SandboxDirectory own = directory;
        if (own == null) {
            return true;
        }
        if (!users.equals(Set.of(user)) || !own.hasAllOf(context.disks())) {
            return false;
        }
        try {
            own.clear();
            return release(user);
        } catch (IOException e) {
            LOG.warn("the executor of {} is not reused: {}", job, e.toString());
            return false;
        }
    }

    /**
     * Releases an executor's use of the job's directory once {@code closed} completes. The last release deletes the
     * directory.
     */
    CompletableFuture<Void> releaseWhen(CompletableFuture<Void> closed, JobExecutor user) {
        // Run asynchronously, because the completing thread holds the executor's lock.
        return closed.thenRunAsync(() -> release(user));
    }

    private synchronized boolean release(JobExecutor user) {
        SandboxDirectory own = directory;
        users.remove(user);
        if (own == null || !users.isEmpty()) {
            return true;
        }
        directory = null;
        try {
            own.unassign(job);
            return true;
        } catch (IOException e) {
            LOG.warn("could not delete the link to the sandbox of {}: {}", job, e.toString());
            return false;
        } finally {
            own.release();
        }
    }
}
