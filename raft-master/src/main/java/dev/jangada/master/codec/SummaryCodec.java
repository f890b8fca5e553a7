package dev.jangada.master.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.command.PlanOutline;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.summary.AttemptSpan;
import dev.jangada.core.summary.Quantiles;
import dev.jangada.core.summary.StageSummary;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.core.summary.StepSummaries;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.protocol.v1.SavedStepSummary;
import dev.jangada.protocol.v1.SavedSummaries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts the summaries of steps to and from protobuf. Snapshots and the API use the same messages. */
public final class SummaryCodec {
    /** Equal names of workers and counters share one string, as they do before a snapshot. */
    private final Map<String, String> names = new HashMap<>();

    private SummaryCodec() {}

    static SavedSummaries encode(StepSummaries summaries) {
        SavedSummaries.Builder saved = SavedSummaries.newBuilder()
                .setUpcoming(BlobCodec.encode(summaries.upcoming()))
                .setDropped(summaries.dropped());
        summaries
                .steps()
                .forEach(step ->
                        saved.addStepsBuilder().setSummary(encode(step)).setNode(BlobCodec.encode(step.node())));
        summaries.details().forEach(details -> saved.addDetails(encode(details)));
        return saved.build();
    }

    public static dev.jangada.protocol.v1.StepSummary.Builder encode(StepSummary step) {
        return dev.jangada.protocol.v1.StepSummary.newBuilder()
                .setNumber(step.number())
                .setLastNumber(step.lastNumber())
                .setPosition(step.position())
                .setEntry(step.entry())
                .setCall(step.call())
                .setIteration(step.iteration())
                .setIterations(step.iterations())
                .setOutcome(step.outcome().name())
                .setStartedAtMillis(step.beganMillis())
                .setEndedAtMillis(step.endedMillis())
                .setActiveMillis(step.activeMillis())
                .setAttempts(step.attempts())
                .putAllCounters(step.counters().values())
                .addAllBranchRecords(step.branchRecords())
                .setResultRecords(step.resultRecords())
                .setResultBytes(step.resultBytes());
    }

    public static dev.jangada.protocol.v1.StepDetails encode(StepDetails details) {
        var encoded = dev.jangada.protocol.v1.StepDetails.newBuilder()
                .setNumber(details.number())
                .setActiveMillis(details.activeMillis())
                .setSplitsHotKeys(details.splitsHotKeys());
        details.timeline().forEach(span -> encoded.addTimeline(encode(span)));
        for (StageSummary stage : details.stages()) {
            var next = encoded.addStagesBuilder()
                    .setStage(IdCodec.encode(stage.kind()))
                    .setTasks(stage.tasks())
                    .setFinished(stage.finished())
                    .setLargest(encode(stage.largest()));
            stage.measures().forEach((measure, quantiles) -> next.putMeasures(measure.name(), encode(quantiles)));
            stage.slowest().forEach(span -> next.addSlowest(encode(span)));
        }
        return encoded.build();
    }

    private static dev.jangada.protocol.v1.Quantiles encode(Quantiles quantiles) {
        return dev.jangada.protocol.v1.Quantiles.newBuilder()
                .setMin(quantiles.min())
                .setP25(quantiles.p25())
                .setMedian(quantiles.median())
                .setP75(quantiles.p75())
                .setP95(quantiles.p95())
                .setMax(quantiles.max())
                .setSum(quantiles.sum())
                .build();
    }

    private static dev.jangada.protocol.v1.AttemptSpan encode(AttemptSpan span) {
        var encoded = dev.jangada.protocol.v1.AttemptSpan.newBuilder()
                .setStage(IdCodec.encode(span.kind()))
                .setTask(span.task())
                .setAttempt(span.attempt())
                .setCount(span.count())
                .setState(span.state().name())
                .setWorker(span.worker())
                .setStartedAtMillis(span.beganMillis())
                .setEndedAtMillis(span.endedMillis())
                .setRecords(span.records())
                .setRunMillis(span.runMillis());
        AccountingCodec.hotKey(span.statistics()).ifPresent(encoded::setHotKey);
        AccountingCodec.encode(span.statistics().usage()).ifPresent(encoded::setUsage);
        return encoded.build();
    }

    static StepSummaries decode(SavedSummaries saved) throws MalformedMessageException {
        SummaryCodec codec = new SummaryCodec();
        List<StepSummary> steps = new ArrayList<>();
        for (SavedStepSummary step : saved.getStepsList()) {
            steps.add(codec.decode(step));
        }
        List<StepDetails> details = new ArrayList<>();
        for (var step : saved.getDetailsList()) {
            List<StageSummary> stages = new ArrayList<>();
            for (var stage : step.getStagesList()) {
                stages.add(codec.decode(stage));
            }
            details.add(new StepDetails(
                    step.getNumber(),
                    step.getActiveMillis(),
                    step.getSplitsHotKeys(),
                    stages,
                    codec.decode(step.getTimelineList())));
        }
        return new StepSummaries(steps, details, BlobCodec.decode(saved.getUpcoming()), saved.getDropped());
    }

    private StepSummary decode(SavedStepSummary saved) throws MalformedMessageException {
        var step = saved.getSummary();
        TreeMap<String, Long> counters = new TreeMap<>();
        step.getCountersMap().forEach((name, value) -> counters.put(shared(name), value));
        return new StepSummary(
                step.getNumber(),
                step.getLastNumber(),
                step.getPosition(),
                step.getEntry(),
                step.getCall(),
                BlobCodec.decode(saved.getNode()),
                step.getIteration(),
                step.getIterations(),
                constant(StepSummary.Outcome.class, step.getOutcome()),
                step.getStartedAtMillis(),
                step.getEndedAtMillis(),
                step.getActiveMillis(),
                step.getAttempts(),
                new CounterSet(counters),
                step.getBranchRecordsList(),
                step.getResultRecords(),
                step.getResultBytes());
    }

    private StageSummary decode(dev.jangada.protocol.v1.StageSummary stage) throws MalformedMessageException {
        TreeMap<StageSummary.Measure, Quantiles> measures = new TreeMap<>();
        for (var measure : stage.getMeasuresMap().entrySet()) {
            var of = measure.getValue();
            measures.put(
                    constant(StageSummary.Measure.class, measure.getKey()),
                    new Quantiles(
                            of.getMin(),
                            of.getP25(),
                            of.getMedian(),
                            of.getP75(),
                            of.getP95(),
                            of.getMax(),
                            of.getSum()));
        }
        return new StageSummary(
                IdCodec.decode(stage.getStage()),
                stage.getTasks(),
                stage.getFinished(),
                measures,
                decode(stage.getSlowestList()),
                decode(List.of(stage.getLargest())).get(0));
    }

    private List<AttemptSpan> decode(List<dev.jangada.protocol.v1.AttemptSpan> saved) throws MalformedMessageException {
        List<AttemptSpan> spans = new ArrayList<>();
        for (var span : saved) {
            spans.add(new AttemptSpan(
                    IdCodec.decode(span.getStage()),
                    span.getTask(),
                    span.getAttempt(),
                    span.getCount(),
                    constant(AttemptState.class, span.getState()),
                    shared(span.getWorker()),
                    span.getStartedAtMillis(),
                    span.getEndedAtMillis(),
                    span.getRecords(),
                    AccountingCodec.statistics(span.getRunMillis(), span.getHotKey(), span.getUsage())));
        }
        return spans;
    }

    private String shared(String name) {
        return names.computeIfAbsent(name, first -> first);
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String name) throws MalformedMessageException {
        return MalformedMessageException.checked("summary of a step", () -> Enum.valueOf(type, name));
    }

    static dev.jangada.protocol.v1.PlanOutline encode(PlanOutline outline) {
        return dev.jangada.protocol.v1.PlanOutline.newBuilder()
                .setEntry(outline.entry())
                .addAllBranchMaps(outline.branchMaps())
                .setStep(BlobCodec.encode(outline.step()))
                .setUpcoming(BlobCodec.encode(outline.upcoming()))
                .build();
    }

    static PlanOutline decode(dev.jangada.protocol.v1.PlanOutline outline) {
        return new PlanOutline(
                outline.getEntry(),
                outline.getBranchMapsList(),
                BlobCodec.decode(outline.getStep()),
                BlobCodec.decode(outline.getUpcoming()));
    }

    /** Decodes a planner's description. A job's code can forge one, so a malformed description counts as empty. */
    public static <M extends Message> M parse(Blob description, M empty, Parser<M> parser) {
        try {
            return parser.parseFrom(BlobCodec.encode(description));
        } catch (InvalidProtocolBufferException e) {
            return empty;
        }
    }
}
