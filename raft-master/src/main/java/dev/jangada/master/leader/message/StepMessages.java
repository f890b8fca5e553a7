package dev.jangada.master.leader.message;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.core.value.Step;
import dev.jangada.master.codec.BlobCodec;
import dev.jangada.master.codec.CheckpointCodec;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Pruning;
import dev.jangada.protocol.v1.ResultDescription;
import dev.jangada.protocol.v1.StepDescription;
import java.util.ArrayList;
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
        StepDescription.Builder description = StepDescription.newBuilder()
                .setFirstJob(step.first().value())
                .setNumber(step.number())
                .setFrom(BlobCodec.encode(step.from()));
        for (JobId result : step.reads()) {
            state.job(result).ifPresent(found -> description.addResults(describe(found, state)));
        }
        if (!step.reads().isEmpty()) {
            JobId before = step.reads().get(step.reads().size() - 1);
            state.job(before)
                    .ifPresent(done ->
                            description.putAllCounters(done.stepCounters().values()));
        }
        state.job(step.first()).ifPresent(first -> {
            addCheckpoint(step, first.steps().checkpoints(), description);
            first.steps().taken().ifPresent(taken -> description.setRestarts(taken.undone()));
        });
        return description.build();
    }

    private static void addCheckpoint(Step step, Checkpoints checkpoints, StepDescription.Builder description) {
        checkpoints.resultsOf(step.stored()).forEach(result -> description.addStored(CheckpointCodec.encode(result)));
        if (step.reads().isEmpty()) { // the job has just rolled back
            checkpoints
                    .latest()
                    .ifPresent(
                            to -> description.putAllCounters(to.lastCounters().values()));
        }
        if (step.writesCheckpoint()) {
            checkpoints.missing(step.reads()).forEach(result -> description.addCopies(result.value()));
        } else if (step.number() == checkpoints.lastStep() + 1) {
            // No other result of an earlier step can be part of a future checkpoint, so a late deletion by the planner
            // is safe.
            List<JobId> kept = new ArrayList<>(checkpoints.missing(step.reads()));
            checkpoints.latest().ifPresent(latest -> kept.addAll(latest.ids()));
            description.setPruning(Pruning.newBuilder()
                    .addAllKept(kept.stream().map(JobId::value).toList()));
        }
    }

    private static ResultDescription describe(Job result, ClusterState state) {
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
            state.trusted(holder)
                    .ifPresent(worker -> places.addWorkers(MapOutputLists.locate(IdCodec.encode(holder), worker)));
        });
        return ResultDescription.newBuilder()
                .setParts(places)
                .setMadeBy(IdCodec.encode(StepResult.producerKind(result)))
                .setCount(parts.size())
                .build();
    }
}
