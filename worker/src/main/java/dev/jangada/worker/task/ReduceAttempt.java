package dev.jangada.worker.task;

import dev.jangada.engine.ReduceResult;
import dev.jangada.engine.ReduceRunner;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.shuffle.ReduceInput;
import dev.jangada.engine.sink.PartName;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.HotKey;
import dev.jangada.protocol.v1.IntermediateOutcome;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.ReduceOutcome;
import dev.jangada.protocol.v1.ReduceSlice;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.task.input.AttemptSegments;
import dev.jangada.worker.task.input.CompositeSegments;
import dev.jangada.worker.task.report.ResultMessages;
import dev.jangada.worker.task.report.UsageMeter;
import java.io.IOException;

/**
 * Runs a reduce task. It turns a range of partitions of every map output into a part of the job's output, or into a
 * result for later steps.
 */
final class ReduceAttempt {
    private final JobRuntime job;
    private final Assignment assignment;
    private final AttemptSegments sources;

    ReduceAttempt(JobRuntime job, Assignment assignment, AttemptSegments sources) {
        this.job = job;
        this.assignment = assignment;
        this.sources = sources;
    }

    AttemptOutcome run(PhysicalStep plan, TaskEnvironment environment, UsageMeter usage)
            throws TaskException, IOException {
        AttemptRef attempt = assignment.getAttempt();
        ReduceSlice slice = assignment.getSlice();
        ReduceInput input = assignment.hasSlice()
                ? new ReduceInput(slice.getFirstPartition(), slice.getPartitions(), slice.getPiece(), slice.getPieces())
                : ReduceInput.of(attempt.getIndex());
        try (CompositeSegments segments = sources.ofReduce(plan, input, assignment.getRequiredVersion())) {
            ReduceTask task = input.task(
                    attempt.getIndex(),
                    job.privateNumber(attempt.getNumber()),
                    segments.count(),
                    job.planned().getReduces());
            ReduceResult result = ReduceRunner.run(plan, task, segments, environment);
            AttemptOutcome.Builder outcome = ResultMessages.measured(result.counters(), result.shuffled());
            result.hotKey()
                    .ifPresent(hot -> outcome.setHotKey(
                            HotKey.newBuilder().setKey(hot.key()).setValues(hot.values())));
            if (result.run().isPresent()) {
                RunFile run = result.run().get();
                job.keep(run.path(), attempt, plan.graph().traits().inMemory());
                usage.kept(run.records());
                return outcome.setIntermediate(IntermediateOutcome.newBuilder()
                                .setOutputBytes(run.bytes())
                                .setConsumedVersion(sources.consumedVersion()))
                        .build();
            }
            Part part = result.part()
                    .map(ResultMessages::part)
                    .orElseGet(() -> Part.newBuilder()
                            .setName(PartName.ofReduce(attempt.getIndex()))
                            .build());
            return outcome.setReduced(
                            ReduceOutcome.newBuilder().setPart(part).setConsumedVersion(sources.consumedVersion()))
                    .build();
        }
    }
}
