package dev.jangada.master.leader.message;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.progress.Checkpoints;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.master.codec.BlobCodec;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Pruning;
import dev.jangada.protocol.v1.ResultDescription;
import dev.jangada.protocol.v1.StepDescription;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the description of a later step for a worker: where the step starts in the program, and where the results that
 * it may read are stored. All methods are pure.
 */
final class StepMessages {
    private StepMessages() {}

    static StepDescription describe(Step step, ClusterState state) {
        Job job = step.job();
        StepDescription.Builder description = StepDescription.newBuilder()
                .setFirstJob(job.id().value())
                .setNumber(step.id().number())
                .setFrom(BlobCodec.encode(step.spec().from()));
        job.firstStep().plan().ifPresent(first -> description.setListing(BlobCodec.encode(first.listing())));
        List<Step> results = job.results(step);
        results.forEach(result -> description.addResults(describeResult(result, state)));
        if (!results.isEmpty()) {
            description.putAllCounters(
                    results.get(results.size() - 1).counters().values());
        }
        addCheckpoint(step.spec(), state, job.checkpoints(), description);
        // The task of a tentative plan has already passed records to user code. So have the steps that a roll forward
        // skips.
        boolean hasRolledForward = step.id().number() < job.taken().last();
        boolean hasOutgrown = job.hasOutgrownOneTask()
                || (job.position() > 1 && step.spec().from().size() == 0);
        return description
                .setPosition(job.position())
                .setRollbacks(2 * job.taken().undone() + (hasRolledForward ? 1 : 0) + (hasOutgrown ? 1 : 0))
                .build();
    }

    private static void addCheckpoint(
            StepSpec step, ClusterState state, Checkpoints checkpoints, StepDescription.Builder description) {
        checkpoints
                .resultsOf(step.stored())
                .forEach(result -> description.addStored(
                        Codecs.STORED_RESULT.encode(result).toBuilder().clearSize()));
        if (step.reads().isEmpty()) { // the job has just rolled back
            checkpoints
                    .latest()
                    .ifPresent(
                            to -> description.putAllCounters(to.lastCounters().values()));
        }
        if (followsUploads(step, checkpoints)) {
            description.setPruning(pruning(step, state, checkpoints));
        }
    }

    /**
     * A step's map outputs are obsolete in the next step, and its result usually in the step after that. Other steps
     * save the listing.
     */
    private static boolean followsUploads(StepSpec step, Checkpoints checkpoints) {
        return checkpoints.lastStep() > 0 && step.id().number() <= checkpoints.lastStep() + 2;
    }

    /** No other output of an earlier step can ever be needed again, so a late deletion by the planner is safe. */
    private static Pruning.Builder pruning(StepSpec step, ClusterState state, Checkpoints checkpoints) {
        Pruning.Builder pruning = Pruning.newBuilder();
        state.job(step.id().job())
                .flatMap(Job::undone)
                .ifPresent(undone -> undone.storedIds().forEach(kept -> pruning.addRetained(kept.value())));
        for (StepId read : checkpoints.missing(step.reads())) {
            pruning.addRetained(read.value());
            if (state.step(read).map(StepResult::producerKind).orElse(TaskKind.MAP) == TaskKind.REDUCE) {
                pruning.addReduced(read.value());
            }
        }
        for (Checkpoint.Result result :
                checkpoints.latest().map(Checkpoint::results).orElse(List.of())) {
            pruning.addRetained(result.step().value());
            if (result.files().stream().anyMatch(file -> file.kind() == TaskKind.REDUCE)) {
                pruning.addReduced(result.step().value());
            }
        }
        return pruning;
    }

    private static ResultDescription describeResult(Step result, ClusterState state) {
        List<Attempt> parts = StepResult.parts(result);
        Map<WorkerRef, HeldOutputsCodec.Encoder> held = new LinkedHashMap<>();
        for (Attempt part : parts) {
            held.computeIfAbsent(part.worker(), holder -> new HeldOutputsCodec.Encoder(IdCodec.encode(holder)))
                    .add(part.task().index(), part.number());
        }
        MapOutputs.Builder places =
                MapOutputs.newBuilder().setJob(result.id().value()).setToVersion(1);
        held.forEach((holder, packer) -> {
            places.addHeld(packer.encode());
            places.addWorkers(MapOutputLists.locate(state, holder));
            if (state.holder(holder).isEmpty()) {
                places.addDeparted(IdCodec.encode(holder));
            }
        });
        return ResultDescription.newBuilder()
                .setParts(places)
                .setStage(IdCodec.encode(StepResult.producerKind(result)))
                .setCount(parts.size())
                .build();
    }
}
