package dev.jangada.worker.task;

import dev.jangada.engine.MapResult;
import dev.jangada.engine.MapRunner;
import dev.jangada.engine.MapTask;
import dev.jangada.engine.UnitRunner;
import dev.jangada.engine.cache.ChainCache;
import dev.jangada.engine.cache.TaskCache;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.MapOutcome;
import dev.jangada.storage.StorageException;
import dev.jangada.worker.job.AttemptCommands;
import dev.jangada.worker.job.JobCache;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.task.input.RepairedFiles;
import dev.jangada.worker.task.input.SplitStore;
import dev.jangada.worker.task.report.AttemptLog;
import dev.jangada.worker.task.report.ResultMessages;
import dev.jangada.worker.task.report.UsageMeter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Runs a map task. It turns a split into a run file on this worker, or into a part of the job's output. */
final class MapAttempt {
    private final JobRuntime job;
    private final Assignment assignment;
    private final AttemptCommands commands;
    private final AttemptLog log;

    MapAttempt(JobRuntime job, Assignment assignment, AttemptCommands commands, AttemptLog log) {
        this.log = log;
        this.job = job;
        this.assignment = assignment;
        this.commands = commands;
    }

    AttemptOutcome run(PhysicalStep plan, TaskEnvironment environment, UsageMeter usage)
            throws TaskException, IOException {
        AttemptRef attempt = assignment.getAttempt();
        Split split = RepairedFiles.in(job.checkedInputs(), job.job())
                .applyTo(SplitStore.resolve(assignment.getSplit().toByteArray(), environment.output()));
        commands.reads(split);
        MapTask task = new MapTask(
                attempt.getIndex(),
                job.privateNumber(attempt.getNumber()),
                split,
                job.planned().getReduces(),
                job.stepPlan().ranges());
        MapResult result = plan.hasUnits()
                ? UnitRunner.run(plan, task, environment, cache(plan, split, environment))
                : MapRunner.run(plan, task, environment);
        MapOutcome.Builder mapped = MapOutcome.newBuilder();
        if (result.run().isPresent()) {
            RunFile run = result.run().get();
            job.keep(run.path(), attempt, plan.graph().traits().inMemory());
            mapped.setOutputBytes(run.bytes());
            boolean hasBlocks = plan.sink() instanceof StepSink.Blocks;
            usage.kept(hasBlocks ? result.counters().get(Counter.MAP_OUTPUT_RECORDS) : run.records());
            if (!hasBlocks || plan.staged().orElseThrow().operator().writesSameBytes()) {
                mapped.setChecksum(run.checksum());
            }
        }
        result.part().ifPresent(part -> mapped.setPart(ResultMessages.part(part)));
        return ResultMessages.measured(result.counters(), result.shuffled())
                .setMapped(mapped)
                .build();
    }

    /**
     * A task identifies its code itself. If it took the identity from its planner:
     *
     * <ol>
     *   <li>The job is resumed with new code and {@code --keep-results}, and the step keeps its plan.
     *   <li>Its remaining tasks store the results of the new code under the identity of the old.
     * </ol>
     */
    private Optional<TaskCache> cache(PhysicalStep plan, Split split, TaskEnvironment environment) {
        Optional<JobCache> cache = JobCache.of(job.request());
        if (cache.isEmpty()) {
            return Optional.empty();
        }
        PlanCursor position = job.stepPlan().position();
        PlanIdentity identity = job.classes().identity(plan.graph(), job.request());
        try {
            ChainCache chain = cache.get().open(identity, position, split.source(), true);
            return Optional.of(new TaskCache(chain, plan.graph(), position, environment, this::warn));
        } catch (StorageException e) {
            warn(String.valueOf(e.getMessage())); // The planner has met the same error, and reports it.
            return Optional.empty();
        }
    }

    private void warn(String error) {
        byte[] line = ("cache: " + error + "\n").getBytes(StandardCharsets.UTF_8);
        log.write(line, 0, line.length);
    }
}
