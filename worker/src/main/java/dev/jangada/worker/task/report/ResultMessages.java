package dev.jangada.worker.task.report;

import dev.jangada.api.Resources;
import dev.jangada.engine.collect.ShuffleMeasure;
import dev.jangada.engine.task.Counters;
import dev.jangada.protocol.v1.Amounts;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.MeasuredSize;
import dev.jangada.protocol.v1.Part;
import dev.jangada.storage.PartSummary;
import java.util.List;

/** Converts the engine's task results to protocol messages. */
public final class ResultMessages {

    private ResultMessages() {}

    /**
     * Returns an outcome with the given counters. User and built-in names cannot collide, because the built-in ones are
     * reserved.
     */
    public static AttemptOutcome.Builder counted(Counters counters) {
        AttemptOutcome.Builder outcome = AttemptOutcome.newBuilder();
        counters.builtIn().forEach(outcome::putCounters);
        counters.user().forEach(outcome::putCounters);
        return outcome;
    }

    public static Part part(PartSummary summary) {
        return Part.newBuilder()
                .setName(summary.name())
                .setRecords(summary.records())
                .setBytes(summary.bytes())
                .setCrc32C(summary.crc32c())
                .build();
    }

    /** Returns an outcome with the given counters and the size of the task's shuffle output. */
    public static AttemptOutcome.Builder measured(Counters counters, ShuffleMeasure size) {
        return size.equals(ShuffleMeasure.NONE)
                ? counted(counters)
                : counted(counters)
                        .setShuffled(MeasuredSize.newBuilder()
                                .setBytes(size.bytes())
                                .putAllHotPartitions(size.hotPartitions()));
    }

    public static List<Amounts> needs(List<Resources> needs) {
        return needs.stream()
                .map(each -> Amounts.newBuilder()
                        .putAllAmounts(each.amounts())
                        .setMaxTasks(each.maxTasks())
                        .build())
                .toList();
    }
}
