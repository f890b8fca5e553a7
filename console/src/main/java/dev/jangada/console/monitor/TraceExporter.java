package dev.jangada.console.monitor;

import dev.jangada.core.cluster.DateOffsets;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.master.text.CauseText;
import dev.jangada.protocol.TraceIds;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Exports one span per job and a child span per attempt, using OTLP over HTTP. Owned by the leader loop.
 *
 * <p>A span is created when its job or attempt ends, from the times in the replicated state, so it may have started
 * under another leader. Spans are dropped when 16,384 are queued. A leader that is killed loses the spans of its last
 * 200 ms.
 */
final class TraceExporter implements AutoCloseable {
    private static final String PATH = "/v1/traces";

    private final SdkTracerProvider provider;
    private final Tracer tracer;

    /** The ids of the span being created. The SDK accepts ids only through an {@link IdGenerator}. */
    private String traceId = "";

    private String spanId = "";

    TraceExporter(String endpoint, String clusterId) {
        String url = endpoint.endsWith(PATH) ? endpoint : endpoint.replaceAll("/+$", "") + PATH;
        provider = SdkTracerProvider.builder()
                .setResource(Resource.builder()
                        .put("service.name", "jangada")
                        .put("jangada.cluster", clusterId)
                        .build())
                .setIdGenerator(new IdGenerator() {
                    @Override
                    public String generateSpanId() {
                        return spanId;
                    }

                    @Override
                    public String generateTraceId() {
                        return traceId;
                    }
                })
                .addSpanProcessor(BatchSpanProcessor.builder(
                                OtlpHttpSpanExporter.builder().setEndpoint(url).build())
                        .setMaxQueueSize(16_384)
                        .setScheduleDelay(Duration.ofMillis(200))
                        .build())
                .build();
        tracer = provider.get("dev.jangada");
    }

    void export(Job job, DateOffsets dates) {
        SpanBuilder span = span(job, job.id().value(), job.spec().name())
                .setNoParent()
                .setAttribute("jangada.submitter", job.spec().origin().submitter())
                .setAttribute("jangada.state", job.state().name())
                .setAttribute("jangada.failovers", job.failovers());
        job.spec().origin().labels().forEach((key, value) -> span.setAttribute("jangada.label." + key, value));
        end(
                span,
                dates.date(job.submittedMillis()),
                dates.date(job.endedMillis()),
                job.failureCause().map(CauseText.DETAILED::of).orElse(""));
    }

    void export(Job job, Attempt attempt, DateOffsets dates) {
        SpanBuilder span =
                span(job, attempt.toString(), attempt.id().task().kind().name().toLowerCase(Locale.ROOT));
        SpanContext parent = SpanContext.create(
                traceId, TraceIds.span(traceId, job.id().value()), TraceFlags.getSampled(), TraceState.getDefault());
        span.setParent(Context.root().with(Span.wrap(parent)))
                .setAttribute("jangada.attempt", attempt.toString())
                .setAttribute("jangada.worker", attempt.worker().worker().value())
                .setAttribute("jangada.state", attempt.state().name());
        end(
                span,
                dates.date(Math.max(attempt.assignedMillis(), attempt.slotSinceMillis())),
                dates.date(attempt.endedMillis()),
                attempt.state() == AttemptState.STOPPED ? "" : CauseText.DETAILED.endOf(attempt));
    }

    private SpanBuilder span(Job job, String id, String name) {
        traceId = TraceIds.trace(job.incarnation(), job.id().value());
        spanId = TraceIds.span(traceId, id);
        return tracer.spanBuilder(name).setAttribute("jangada.job", job.id().value());
    }

    private static void end(SpanBuilder span, long fromMillis, long toMillis, String error) {
        span.setStartTimestamp(Instant.ofEpochMilli(fromMillis))
                .startSpan()
                .setStatus(error.isEmpty() ? StatusCode.UNSET : StatusCode.ERROR, error)
                .end(Instant.ofEpochMilli(toMillis));
    }

    @Override
    public void close() {
        provider.shutdown().join(2, TimeUnit.SECONDS);
    }
}
