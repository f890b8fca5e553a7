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
 * Runs all steps of a job in one task. With little input, handing out the tasks of a step takes longer than doing them, and a loop has
 * hundreds of steps.
 */
final class SingleTaskJob {
    /** Packed files may become some hundred times as much. */
    private static final long MAX_INPUT_BYTES = 256 << 10;

    private SingleTaskJob() {}

    /**
     * Whether a job is one: if its user has not asked for more tasks, and if it matters little that a failure repeats all of it.
     *
     * @param bytes of the inputs
     */
    static boolean appliesTo(JobGraph graph, JobRequest request, long bytes) {
        return !graph.isOneStep()
                && graph.deterministic()
                && !graph.generates()
                && bytes <= MAX_INPUT_BYTES
                && request.getOptions().getReducers() == 0
                && request.getOptions().getSkippableRecords() == 0;
    }

    /**
     * Runs the job.
     *
     * @param graphs defines the job again on each call
     * @param start says the state of the inputs, which must not change meanwhile
     * @param number the private number of the attempt
     * @param version of the map outputs, of which there are none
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
