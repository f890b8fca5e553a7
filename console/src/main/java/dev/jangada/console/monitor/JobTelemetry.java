package dev.jangada.console.monitor;

import com.codahale.metrics.Counter;
import com.codahale.metrics.Timer;
import dev.jangada.core.AttemptId;
import dev.jangada.core.cluster.DateOffsets;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.state.Job;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.master.text.CauseText;
import dev.jangada.protocol.TraceIds;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Emits log lines, metrics and trace spans for job state changes under this leader. Runs on the leader loop and never
 * blocks.
 */
public final class JobTelemetry implements Consumer<AppliedBatch>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JobTelemetry.class);

    private final ReplicatedCore core;
    private final @Nullable TraceExporter traces;
    private final Timer firstTask = new Timer();
    private final Counter firstTaskMillis = new Counter();
    private final Map<String, Long> ended =
            new ConcurrentSkipListMap<>(Map.of("succeeded", 0L, "failed", 0L, "cancelled", 0L));

    /** Sends spans to the OTLP/HTTP collector at the URL {@code otlpEndpoint}, unless that is empty. */
    public JobTelemetry(ReplicatedCore core, String clusterId, String otlpEndpoint) {
        this.core = core;
        this.traces = otlpEndpoint.isEmpty() ? null : new TraceExporter(otlpEndpoint, clusterId);
    }

    Timer firstTask() {
        return firstTask;
    }

    double firstTaskSeconds() {
        return firstTaskMillis.getCount() / 1000.0;
    }

    Map<String, Long> ended() {
        return ended;
    }

    @Override
    public void accept(AppliedBatch batch) {
        for (Decision decision : batch.decisions()) {
            for (Event fact : decision.events()) {
                if (fact instanceof Event.JobStateChanged moved) {
                    String trace = core.read(state -> state.job(moved.job())
                            .map(job -> moved(job, moved, state.dates()))
                            .orElse(""));
                    LOG.atInfo()
                            .addKeyValue(TraceIds.LOG_KEY, trace)
                            .log(
                                    "job={} term={} state={} {}",
                                    moved.job(),
                                    batch.term(),
                                    moved.to(),
                                    moved.failureCause()
                                            .map(cause -> (cause.task().isPresent() ? "error=" : "")
                                                    + CauseText.DETAILED.of(cause))
                                            .orElse(""));
                } else if (traces != null) {
                    TraceExporter exporter = traces;
                    endedAttempt(fact)
                            .ifPresent(id -> core.read(state -> {
                                state.job(id.task().job())
                                        .ifPresent(job -> job.attempt(id)
                                                .ifPresent(attempt -> exporter.export(job, attempt, state.dates())));
                                return id;
                            }));
                }
            }
        }
    }

    /** Returns the job's trace id. */
    private String moved(Job job, Event.JobStateChanged moved, DateOffsets dates) {
        if (moved.to() == JobState.PLANNING) {
            long waited = Math.max(0, job.startedMillis() - job.submittedMillis());
            firstTask.update(Duration.ofMillis(waited));
            firstTaskMillis.inc(waited);
        } else if (moved.to().isEnded()) {
            ended.merge(moved.to().name().toLowerCase(Locale.ROOT), 1L, Long::sum);
            if (traces != null) {
                traces.export(job, dates);
            }
        }
        return TraceIds.trace(job.incarnation(), job.id().value());
    }

    private static Optional<AttemptId> endedAttempt(Event fact) {
        if (fact instanceof Event.AttemptCommitted end) {
            return Optional.of(end.attempt());
        } else if (fact instanceof Event.AttemptFailed end) {
            return Optional.of(end.attempt());
        } else if (fact instanceof Event.AttemptLost end) {
            return Optional.of(end.attempt());
        } else if (fact instanceof Event.AttemptSuspected end) {
            return Optional.of(end.attempt());
        }
        return fact instanceof Event.AttemptStopped end ? Optional.of(end.attempt()) : Optional.empty();
    }

    @Override
    public void close() {
        if (traces != null) {
            traces.close();
        }
    }
}
