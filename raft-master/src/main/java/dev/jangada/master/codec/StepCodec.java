package dev.jangada.master.codec;

import dev.jangada.core.CounterSet;
import dev.jangada.core.StepId;
import dev.jangada.core.command.NextStep;
import dev.jangada.core.state.ClusterImage.StepImage;
import dev.jangada.core.state.ClusterImage.UndoneImage;
import dev.jangada.core.value.FetchFailure;
import dev.jangada.core.value.JobCounts;
import dev.jangada.core.value.StepSpec;
import dev.jangada.core.value.StepsTaken;
import dev.jangada.protocol.v1.FollowingStep;
import dev.jangada.protocol.v1.SavedCounts;
import dev.jangada.protocol.v1.SavedFetchFailure;
import dev.jangada.protocol.v1.SavedStep;
import dev.jangada.protocol.v1.SavedStepsTaken;
import dev.jangada.protocol.v1.SavedUndoneSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the steps of a job to and from protobuf, for the log and snapshots. */
final class StepCodec {
    private StepCodec() {}

    static FollowingStep encode(NextStep next) {
        FollowingStep.Builder encoded = FollowingStep.newBuilder().setFrom(BlobCodec.encode(next.from()));
        next.keeps().forEach(id -> encoded.addKeeps(id.value()));
        return encoded.build();
    }

    static NextStep decode(FollowingStep next) throws MalformedMessageException {
        return new NextStep(BlobCodec.decode(next.getFrom()), ids(next.getKeepsList()));
    }

    static SavedStep encode(StepImage step) {
        SavedStep.Builder saved = SavedStep.newBuilder()
                .setId(step.spec().id().value())
                .setFrom(BlobCodec.encode(step.spec().from()))
                .setState(StateEnums.STEP.encode(step.state()))
                .setBeganMillis(step.beganMillis())
                .setStartedMillis(step.startedMillis())
                .setMapOutputsVersion(step.mapOutputsVersion())
                .addAllCounterNames(step.counterNames())
                .setCounts(encode(step.counts()));
        step.spec().reads().forEach(id -> saved.addReads(id.value()));
        step.spec().stored().forEach(id -> saved.addStored(id.value()));
        step.plan().map(AttemptCodec::encode).ifPresent(saved::setPlan);
        step.next().map(StepCodec::encode).ifPresent(saved::setNext);
        step.splits().forEach(split -> saved.addSplits(BlobCodec.encode(split)));
        step.stages().forEach(stage -> saved.addStages(StateCodec.encode(stage)));
        SizingCodec.encode(step.shuffle()).ifPresent(saved::setShuffle);
        for (FetchFailure failure : step.fetchFailures()) {
            saved.addFetchFailuresBuilder()
                    .setReader(IdCodec.encode(failure.reader()))
                    .setHolder(IdCodec.encode(failure.holder()));
        }
        return saved.build();
    }

    static StepImage decode(SavedStep step) throws MalformedMessageException {
        List<FetchFailure> fetchFailures = new ArrayList<>(step.getFetchFailuresCount());
        for (SavedFetchFailure failure : step.getFetchFailuresList()) {
            fetchFailures.add(
                    new FetchFailure(IdCodec.decode(failure.getReader()), IdCodec.decode(failure.getHolder())));
        }
        return new StepImage(
                new StepSpec(
                        IdCodec.step(step.getId()),
                        BlobCodec.decode(step.getFrom()),
                        ids(step.getReadsList()),
                        ids(step.getStoredList())),
                StateEnums.STEP.decode(step.getState()),
                step.getBeganMillis(),
                step.getStartedMillis(),
                step.hasPlan() ? Optional.of(AttemptCodec.decode(step.getPlan())) : Optional.empty(),
                step.hasNext() ? Optional.of(decode(step.getNext())) : Optional.empty(),
                step.getSplitsList().stream().map(BlobCodec::decode).toList(),
                StateCodec.decodeStages(step.getStagesList()),
                step.getMapOutputsVersion(),
                step.getCounterNamesList(),
                decode(step.getCounts()),
                SizingCodec.decode(step.getShuffle()),
                fetchFailures);
    }

    static List<StepImage> decodeSteps(List<SavedStep> saved) throws MalformedMessageException {
        List<StepImage> steps = new ArrayList<>(saved.size());
        for (SavedStep step : saved) {
            steps.add(decode(step));
        }
        return steps;
    }

    static SavedUndoneSteps encode(UndoneImage undone) {
        return SavedUndoneSteps.newBuilder()
                .addAllSteps(undone.steps().stream().map(StepCodec::encode).toList())
                .setStepsTaken(encode(undone.taken()))
                .setCheckpoints(CheckpointCodec.encode(undone.checkpoints()))
                .build();
    }

    static UndoneImage decode(SavedUndoneSteps undone) throws MalformedMessageException {
        return new UndoneImage(
                decodeSteps(undone.getStepsList()),
                decode(undone.getStepsTaken()),
                CheckpointCodec.decode(undone.getCheckpoints()));
    }

    static SavedCounts encode(JobCounts counts) {
        return SavedCounts.newBuilder()
                .setStarted(counts.started())
                .setFailed(counts.failed())
                .setLost(counts.lost())
                .setLive(counts.live())
                .build();
    }

    static JobCounts decode(SavedCounts counts) {
        return new JobCounts(counts.getStarted(), counts.getFailed(), counts.getLost(), counts.getLive());
    }

    static SavedStepsTaken encode(StepsTaken taken) {
        return SavedStepsTaken.newBuilder()
                .setSince(taken.since())
                .setLast(taken.last())
                .setUndone(taken.undone())
                .putAllCounters(taken.counters().values())
                .setSkips(taken.skips())
                .build();
    }

    static StepsTaken decode(SavedStepsTaken taken) {
        return new StepsTaken(
                taken.getSince(),
                taken.getLast(),
                taken.getUndone(),
                new CounterSet(new TreeMap<>(taken.getCountersMap())),
                taken.getSkips());
    }

    static List<StepId> ids(List<String> texts) throws MalformedMessageException {
        List<StepId> ids = new ArrayList<>(texts.size());
        for (String text : texts) {
            ids.add(IdCodec.step(text));
        }
        return ids;
    }
}
