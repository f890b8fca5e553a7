package dev.jangada.worker.task;

import dev.jangada.engine.SequentialJob;
import dev.jangada.engine.sink.PartName;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.ReduceOutcome;
import dev.jangada.worker.job.JobInputs;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Runs all steps of a small job in one task, like Hadoop's uber task. With little input, scheduling a step's tasks
 * takes longer than running them, and an iterative job has hundreds of steps.
 */
final class SingleTaskJob {
    /** The input size limit. Compressed files may expand to a few hundred times this. */
    private static final long MAX_INPUT_BYTES = 256 << 10;

    private SingleTaskJob() {}

    /**
     * Returns whether a job runs as a single task. It must be small, cheap to repeat after a failure, and have no
     * explicit number of reducers.
     *
     * @param bytes the total input size
     */
    static boolean appliesTo(JobGraph graph, JobRequest request, long bytes) {
        return !graph.isOneStep()
                && graph.deterministic()
                && !graph.generates()
                && graph.sinks().stream().allMatch(sink -> sink.output().canConcatenate())
                && bytes <= MAX_INPUT_BYTES
                && request.getOptions().getReducers() == 0
                && request.getOptions().getSkippableRecords() == 0;
    }

    /**
     * Runs the job.
     *
     * @param graphs builds a new job graph on each call
     * @param start the initial cursor, with the state of the inputs, which must not change during the run
     * @param number the attempt's number in the staging area
     * @param version the version of the map output table, which is empty
     */
    static AttemptOutcome run(
            Supplier<JobGraph> graphs,
            JobInputs inputs,
            PlanCursor start,
            TaskEnvironment environment,
            int number,
            long version)
            throws TaskException, IOException {
        String name = PartName.ofReduce(0);
        try (SinglePartOutput parts = new SinglePartOutput(environment.output(), name, number)) {
            SequentialJob job = new SequentialJob(
                    environment.with(parts), new SplitRequest(inputs.patterns(), 1, 0, 1), UnaryOperator.identity());
            job.run(graphs);
            inputs.checkUnchanged(start);
            Part part = parts.commit()
                    .map(ResultMessages::part)
                    .orElseGet(() -> Part.newBuilder().setName(name).build());
            return ResultMessages.counted(job.counters())
                    .setReduced(ReduceOutcome.newBuilder().setPart(part).setConsumedVersion(version))
                    .build();
        }
    }
}
