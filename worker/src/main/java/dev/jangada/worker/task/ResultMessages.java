package dev.jangada.worker.task;

import dev.jangada.engine.task.Counters;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.Part;
import dev.jangada.storage.PartSummary;

/** Encodes the results of the engine as messages. */
final class ResultMessages {

    private ResultMessages() {}

    /** A result with counters. Their names cannot collide, because a program cannot use those of the engine. */
    static AttemptOutcome.Builder counted(Counters counters) {
        AttemptOutcome.Builder outcome = AttemptOutcome.newBuilder();
        counters.builtIn().forEach(outcome::putCounters);
        counters.user().forEach(outcome::putCounters);
        return outcome;
    }

    static Part part(PartSummary summary) {
        return Part.newBuilder()
                .setName(summary.name())
                .setRecords(summary.records())
                .setBytes(summary.bytes())
                .setCrc32C(summary.crc32c())
                .build();
    }
}
