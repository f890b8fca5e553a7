package dev.jangada.master.codec;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.command.NextStep;
import dev.jangada.core.state.ClusterImage.StepsImage;
import dev.jangada.core.summary.StepSummaries;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.core.value.JobCounts;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import dev.jangada.protocol.v1.FollowingStep;
import dev.jangada.protocol.v1.SavedJob;
import dev.jangada.protocol.v1.SavedStep;
import dev.jangada.protocol.v1.SavedStepsTaken;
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

    static void encode(StepsImage steps, SavedJob.Builder job) {
        steps.step().ifPresent(place -> {
            SavedStep.Builder step = SavedStep.newBuilder()
                    .setFirst(place.first().value())
                    .setNumber(place.number())
                    .setFrom(BlobCodec.encode(place.from()));
            place.reads().forEach(id -> step.addReads(id.value()));
            place.stored().forEach(id -> step.addStored(id.value()));
            job.setStep(step);
        });
        if (!steps.checkpoints().equals(Checkpoints.NONE)) {
            job.setCheckpoints(CheckpointCodec.encode(steps.checkpoints()));
        }
        if (!steps.summaries().equals(StepSummaries.NONE)) {
            job.setSummaries(SummaryCodec.encode(steps.summaries()));
        }
        steps.next().map(StepCodec::encode).ifPresent(job::setNext);
        steps.taken()
                .ifPresent(taken -> job.setStepsTaken(SavedStepsTaken.newBuilder()
                        .setSince(taken.since())
                        .setLast(taken.last())
                        .setUndone(taken.undone())
                        .putAllCounters(taken.counters().values())
                        .setSkips(taken.skips())
                        .setAttemptsStarted(taken.attempts().started())
                        .setAttemptsFailed(taken.attempts().failed())
                        .setAttemptsLost(taken.attempts().lost())
                        .setAttemptsLive(taken.attempts().live())));
    }

    static StepsImage decode(SavedJob job) throws MalformedMessageException {
        return new StepsImage(
                job.hasStep() ? Optional.of(decode(job.getStep())) : Optional.empty(),
                job.hasNext() ? Optional.of(decode(job.getNext())) : Optional.empty(),
                job.hasStepsTaken() ? Optional.of(decode(job.getStepsTaken())) : Optional.empty(),
                CheckpointCodec.decode(job.getCheckpoints()),
                SummaryCodec.decode(job.getSummaries()));
    }

    private static Step decode(SavedStep step) throws MalformedMessageException {
        return new Step(
                IdCodec.job(step.getFirst()),
                step.getNumber(),
                BlobCodec.decode(step.getFrom()),
                ids(step.getReadsList()),
                ids(step.getStoredList()));
    }

    private static StepsTaken decode(SavedStepsTaken taken) {
        return new StepsTaken(
                taken.getSince(),
                taken.getLast(),
                taken.getUndone(),
                new CounterSet(new TreeMap<>(taken.getCountersMap())),
                taken.getSkips(),
                new JobCounts(
                        taken.getAttemptsStarted(),
                        taken.getAttemptsFailed(),
                        taken.getAttemptsLost(),
                        taken.getAttemptsLive()));
    }

    static List<JobId> ids(List<String> texts) throws MalformedMessageException {
        List<JobId> ids = new ArrayList<>(texts.size());
        for (String text : texts) {
            ids.add(IdCodec.job(text));
        }
        return ids;
    }
}
