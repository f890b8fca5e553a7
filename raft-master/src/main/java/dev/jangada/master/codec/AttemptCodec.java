package dev.jangada.master.codec;

import dev.jangada.core.CounterSet;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.TaskUsage;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.HotKey;
import dev.jangada.protocol.v1.IntermediateOutcome;
import dev.jangada.protocol.v1.MapOutcome;
import dev.jangada.protocol.v1.Nothing;
import dev.jangada.protocol.v1.ReduceOutcome;
import dev.jangada.protocol.v1.StepPlan;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the outcomes of attempts, whose messages have another shape than the core's values. */
public final class AttemptCodec {
    private AttemptCodec() {}

    public static AttemptOutcome encode(AttemptResult result) {
        AttemptOutcome.Builder outcome =
                AttemptOutcome.newBuilder().putAllCounters(result.counters().values());
        if (!result.shuffled().equals(ShuffleSize.NONE)) {
            outcome.setShuffled(Codecs.SHUFFLE_SIZE.encode(result.shuffled()));
        }
        // The compiler does not check that this covers every result. CommandCodecTest does.
        if (result instanceof AttemptResult.Planned planned) {
            planned.next()
                    .ifPresentOrElse(
                            next -> outcome.setPlannedStep(StepPlan.newBuilder()
                                    .setPlan(Codecs.PLAN.encode(planned.plan()))
                                    .setNext(Codecs.NEXT_STEP.encode(next))),
                            () -> outcome.setPlanned(Codecs.PLAN.encode(planned.plan())));
        } else if (result instanceof AttemptResult.Mapped mapped) {
            MapOutcome.Builder map =
                    MapOutcome.newBuilder().setOutputBytes(mapped.outputBytes()).setChecksum(mapped.checksum());
            mapped.part().map(Codecs.PART::encode).ifPresent(map::setPart);
            outcome.setMapped(map);
        } else if (result instanceof AttemptResult.Reduced reduced) {
            outcome.setReduced(ReduceOutcome.newBuilder()
                    .setPart(Codecs.PART.encode(reduced.part()))
                    .setConsumedVersion(reduced.consumedVersion()));
        } else if (result instanceof AttemptResult.Intermediate kept) {
            outcome.setIntermediate(IntermediateOutcome.newBuilder()
                    .setOutputBytes(kept.outputBytes())
                    .setConsumedVersion(kept.consumedVersion()));
        } else if (result instanceof AttemptResult.Cleaned cleaned) {
            outcome.setDone(Nothing.getDefaultInstance()).setPublished(cleaned.isPublished());
        } else if (result instanceof AttemptResult.Checked checked) {
            outcome.setChecked(Codecs.CHECKED.encode(checked));
        } else if (result instanceof AttemptResult.Done) {
            outcome.setDone(Nothing.getDefaultInstance());
        } else {
            throw new IllegalStateException("no encoding for " + result.getClass());
        }
        return outcome.build();
    }

    public static AttemptResult decode(AttemptOutcome outcome) throws MalformedMessageException {
        CounterSet counters = decodeCounters(outcome);
        return switch (outcome.getResultCase()) {
            case PLANNED ->
                new AttemptResult.Planned(Codecs.PLAN.decode(outcome.getPlanned()), Optional.empty(), counters);
            case PLANNED_STEP ->
                new AttemptResult.Planned(
                        Codecs.PLAN.decode(outcome.getPlannedStep().getPlan()),
                        Optional.of(
                                Codecs.NEXT_STEP.decode(outcome.getPlannedStep().getNext())),
                        counters);
            case INTERMEDIATE ->
                new AttemptResult.Intermediate(
                        counters,
                        notNegative("output_bytes", outcome.getIntermediate().getOutputBytes()),
                        outcome.getIntermediate().getConsumedVersion(),
                        decodeShuffled(outcome));
            case MAPPED -> decode(counters, outcome.getMapped(), decodeShuffled(outcome));
            case REDUCED ->
                new AttemptResult.Reduced(
                        counters,
                        Codecs.PART.decode(outcome.getReduced().getPart()),
                        outcome.getReduced().getConsumedVersion());
            case CHECKED -> Codecs.CHECKED.decode(outcome.getChecked());
            case DONE ->
                outcome.hasPublished()
                        ? new AttemptResult.Cleaned(outcome.getPublished())
                        : new AttemptResult.Done(counters);
            case RESULT_NOT_SET -> throw new MalformedMessageException("an attempt's outcome has no result");
        };
    }

    private static AttemptResult decode(CounterSet counters, MapOutcome mapped, ShuffleSize size)
            throws MalformedMessageException {
        Optional<PartMetadata> part =
                mapped.hasPart() ? Optional.of(Codecs.PART.decode(mapped.getPart())) : Optional.empty();
        return new AttemptResult.Mapped(
                counters, notNegative("output_bytes", mapped.getOutputBytes()), part, size, mapped.getChecksum());
    }

    private static ShuffleSize decodeShuffled(AttemptOutcome outcome) throws MalformedMessageException {
        return outcome.hasShuffled() ? Codecs.SHUFFLE_SIZE.decode(outcome.getShuffled()) : ShuffleSize.NONE;
    }

    private static CounterSet decodeCounters(AttemptOutcome outcome) {
        return outcome.getCountersCount() == 0
                ? CounterSet.EMPTY
                : new CounterSet(new TreeMap<>(outcome.getCountersMap()));
    }

    public static dev.jangada.protocol.v1.TaskUsage encode(TaskUsage usage) {
        return dev.jangada.protocol.v1.TaskUsage.newBuilder()
                .setCpuMillis(usage.cpuMillis())
                .setGcMillis(usage.gcMillis())
                .setDiskMillis(usage.diskMillis())
                .setResultRecords(usage.resultRecords())
                .build();
    }

    public static List<SlowLine> slowLines(List<dev.jangada.protocol.v1.SlowLine> lines) {
        return lines.stream()
                .map(each -> new SlowLine(each.getLine(), each.getMillis()))
                .toList();
    }

    /** The fields in which a message stores {@link AttemptStatistics}. The hot key is empty if there was none. */
    public record Statistics(long runMillis, HotKey hotKey, dev.jangada.protocol.v1.TaskUsage usage) {
        static Statistics of(AttemptStatistics statistics) {
            HotKey key = statistics.hotKey().isEmpty()
                    ? HotKey.getDefaultInstance()
                    : HotKey.newBuilder()
                            .setKey(statistics.hotKey())
                            .setValues(statistics.hotKeyValues())
                            .build();
            return new Statistics(statistics.runMillis(), key, encode(statistics.usage()));
        }

        public AttemptStatistics decode() {
            TaskUsage decoded = new TaskUsage(
                    usage.getCpuMillis(), usage.getGcMillis(), usage.getDiskMillis(), usage.getResultRecords());
            return new AttemptStatistics(
                    runMillis,
                    hotKey.getKey(),
                    hotKey.getValues(),
                    decoded.equals(TaskUsage.NONE) ? TaskUsage.NONE : decoded);
        }
    }

    /** Decodes the cause of a fetch failure. A report without a known cause means that the output was missing. */
    public static FetchErrorKind decode(dev.jangada.protocol.v1.FetchErrorKind errorKind) {
        return switch (errorKind) {
            case FETCH_ERROR_KIND_UNSPECIFIED, FETCH_ERROR_KIND_MISSING, UNRECOGNIZED -> FetchErrorKind.MISSING;
            case FETCH_ERROR_KIND_CORRUPT -> FetchErrorKind.CORRUPT;
            case FETCH_ERROR_KIND_UNREACHABLE -> FetchErrorKind.UNREACHABLE;
            case FETCH_ERROR_KIND_SLOW_LINK -> FetchErrorKind.SLOW_LINK;
            case FETCH_ERROR_KIND_CUT_OFF -> FetchErrorKind.CUT_OFF;
        };
    }

    static long notNegative(String field, long value) throws MalformedMessageException {
        if (value < 0) {
            throw new MalformedMessageException(
                    field + " is " + Long.toUnsignedString(value) + ": it must be 0 to " + Long.MAX_VALUE);
        }
        return value;
    }
}
