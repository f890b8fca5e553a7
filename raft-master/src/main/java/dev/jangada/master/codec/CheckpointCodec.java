package dev.jangada.master.codec;

import dev.jangada.core.CounterSet;
import dev.jangada.core.value.Checkpoint;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.protocol.v1.SavedCheckpoint;
import dev.jangada.protocol.v1.SavedCheckpoints;
import dev.jangada.protocol.v1.StoredResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the masters' record of a job's checkpoints to and from protobuf. */
public final class CheckpointCodec {

    private CheckpointCodec() {}

    static SavedCheckpoints encode(Checkpoints checkpoints) {
        SavedCheckpoints.Builder saved = SavedCheckpoints.newBuilder()
                .setBegun(checkpoints.begun())
                .setWritten(checkpoints.written())
                .setLastStep(checkpoints.lastStep())
                .setSinceMillis(checkpoints.sinceMillis())
                .setRollbackMillis(checkpoints.rollbackMillis())
                .setRollbacks(checkpoints.rollbacks());
        checkpoints.latest().map(CheckpointCodec::encode).ifPresent(saved::setLatest);
        return saved.build();
    }

    private static SavedCheckpoint encode(Checkpoint checkpoint) {
        return SavedCheckpoint.newBuilder()
                .setFrom(BlobCodec.encode(checkpoint.from()))
                .addAllResults(checkpoint.results().stream()
                        .map(CheckpointCodec::encode)
                        .toList())
                .putAllLastCounters(checkpoint.lastCounters().values())
                .putAllCounters(checkpoint.counters().values())
                .setSkips(checkpoint.skips())
                .setSteps(checkpoint.steps())
                .setRound(checkpoint.round())
                .build();
    }

    public static StoredResult encode(Checkpoint.Result result) {
        return StoredResult.newBuilder()
                .setStep(result.step().value())
                .setParts(result.parts())
                .build();
    }

    static Checkpoints decode(SavedCheckpoints saved) throws MalformedMessageException {
        return new Checkpoints(
                saved.hasLatest() ? Optional.of(decode(saved.getLatest())) : Optional.empty(),
                saved.getBegun(),
                saved.getWritten(),
                saved.getLastStep(),
                saved.getSinceMillis(),
                saved.getRollbackMillis(),
                saved.getRollbacks());
    }

    private static Checkpoint decode(SavedCheckpoint saved) throws MalformedMessageException {
        List<Checkpoint.Result> results = new ArrayList<>();
        for (StoredResult result : saved.getResultsList()) {
            results.add(new Checkpoint.Result(IdCodec.job(result.getStep()), result.getParts()));
        }
        return new Checkpoint(
                BlobCodec.decode(saved.getFrom()),
                results,
                new CounterSet(new TreeMap<>(saved.getLastCountersMap())),
                new CounterSet(new TreeMap<>(saved.getCountersMap())),
                saved.getSkips(),
                saved.getSteps(),
                saved.getRound());
    }
}
