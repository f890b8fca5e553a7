package dev.jangada.master.artifact;

import dev.jangada.common.DaemonThreads;
import dev.jangada.core.state.Job;
import dev.jangada.master.replication.ReplicatedCore;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes artifacts that no live job needs, on a background thread.
 *
 * <p>Each master collects independently, using its own copy of the state. Because that copy may lag, recently used
 * artifacts are kept for a grace period, and nothing is deleted while no leader is known.
 */
public final class ArtifactCollector implements AutoCloseable {
    /** Much longer than the time between an upload and the submission that needs it. */
    public static final Duration GRACE = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(ArtifactCollector.class);
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final long TRIM_SECONDS = 2;

    private final ReplicatedCore core;
    private final ArtifactStore store;
    private final Duration grace;
    private final ScheduledExecutorService thread;

    public ArtifactCollector(ReplicatedCore core, ArtifactStore store, Duration grace) {
        this.core = core;
        this.store = store;
        this.grace = grace;
        this.thread = DaemonThreads.scheduler("artifact-collector");
    }

    /** Starts collecting every ten minutes, and checking every few seconds that the log has its space. */
    public void start(UploadSpace space) {
        var unusedTrim = thread.scheduleWithFixedDelay(space::trim, 0, TRIM_SECONDS, TimeUnit.SECONDS);
        var unused = thread.scheduleWithFixedDelay(
                this::collectQuietly, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void collectQuietly() {
        try {
            collect();
        } catch (IOException | RuntimeException e) {
            // An executor stops repeating a task that throws.
            LOG.warn("collecting artifacts failed", e);
        }
    }

    /** Runs one collection, and returns the digests of the deleted artifacts. */
    public List<String> collect() throws IOException {
        if (core.leadership().leader().isEmpty()) {
            return List.of();
        }
        Set<String> needed = core.read(state -> {
            Set<String> digests = new HashSet<>();
            for (Job job : state.jobs()) {
                if (job.isEnded() && state.timeMillis() - job.endedMillis() >= grace.toMillis()) {
                    continue; // Until then, a user can run it again.
                }
                digests.addAll(job.spec().artifacts());
                job.resume()
                        .pending()
                        .ifPresent(pending -> digests.addAll(pending.request().artifacts()));
            }
            return digests;
        });
        List<String> collected = store.collect(needed, grace);
        if (!collected.isEmpty()) {
            LOG.info("collected artifacts count={} artifacts={}", collected.size(), collected);
        }
        return collected;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
