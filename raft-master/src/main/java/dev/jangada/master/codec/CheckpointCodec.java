package dev.jangada.master.codec;

import dev.jangada.core.CounterSet;
import dev.jangada.core.value.Checkpoint;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.protocol.v1.SavedCheckpoint;
import dev.jangada.protocol.v1.SavedCheckpoints;
import dev.jangada.protocol.v1.StoredPart;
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
                        .map(CheckpointCodec::encodeWithSize)
                        .toList())
                .putAllLastCounters(checkpoint.lastCounters().values())
                .putAllCounters(checkpoint.counters().values())
                .setSkips(checkpoint.skips())
                .setSteps(checkpoint.steps())
                .setIteration(checkpoint.iteration())
                .build();
    }

    private static StoredResult encodeWithSize(Checkpoint.Result result) {
        StoredResult.Builder saved = encode(result).toBuilder();
        SizingCodec.encode(result.size()).ifPresent(saved::setSize);
        return saved.build();
    }

    public static StoredResult encode(Checkpoint.Result result) {
        StoredResult.Builder encoded = StoredResult.newBuilder();
        result.files()
                .forEach(file -> encoded.addFiles(StoredPart.newBuilder()
                        .setStage(IdCodec.encode(file.kind()))
                        .setAttemptNumber(file.attempt())
                        .setEpoch(file.epoch())));
        return encoded.setStep(result.step().value()).setParts(result.parts()).build();
    }

    static Checkpoints decode(SavedCheckpoints saved) throws MalformedMessageException {
        return new Checkpoints(
                saved.hasLatest() ? Optional.of(decode(saved.getLatest())) : Optional.empty(),
                saved.getWritten(),
                saved.getLastStep(),
                saved.getSinceMillis(),
                saved.getRollbackMillis(),
                saved.getRollbacks());
    }

    private static Checkpoint decode(SavedCheckpoint saved) throws MalformedMessageException {
        List<Checkpoint.Result> results = new ArrayList<>();
        for (StoredResult result : saved.getResultsList()) {
            results.add(new Checkpoint.Result(
                    IdCodec.step(result.getStep()),
                    result.getParts(),
                    files(result),
                    SizingCodec.decode(result.getSize())));
        }
        return new Checkpoint(
                BlobCodec.decode(saved.getFrom()),
                results,
                new CounterSet(new TreeMap<>(saved.getLastCountersMap())),
                new CounterSet(new TreeMap<>(saved.getCountersMap())),
                saved.getSkips(),
                saved.getSteps(),
                saved.getIteration());
    }

    private static List<Checkpoint.StoredPart> files(StoredResult result) throws MalformedMessageException {
        List<Checkpoint.StoredPart> files = new ArrayList<>();
        for (StoredPart file : result.getFilesList()) {
            files.add(new Checkpoint.StoredPart(
                    IdCodec.decode(file.getStage()), file.getAttemptNumber(), file.getEpoch()));
        }
        return files;
    }
}
