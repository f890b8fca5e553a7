package dev.jangada.worker.task.plan;

import dev.jangada.engine.SequentialJob;
import dev.jangada.engine.ShuffleLimit;
import dev.jangada.engine.sink.PartName;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.GraphSource;
import dev.jangada.planner.JobGraph;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.IntermediateOutcome;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.ReduceOutcome;
import dev.jangada.worker.job.JobInputs;
import dev.jangada.worker.job.JobListing;
import dev.jangada.worker.task.report.ResultMessages;
import java.io.IOException;
import java.util.function.UnaryOperator;

/**
 * Runs all steps of a small job in one task, like Hadoop's uber task. With little input, scheduling a step's tasks
 * takes longer than running them, and an iterative job has hundreds of steps.
 */
public final class SingleTaskJob {
    /** The input size limit. Compressed files may expand to a few hundred times this. */
    private static final long MAX_INPUT_BYTES = 256 << 10;

    /** With a larger shuffle, the job starts again in ordinary steps. */
    private static final long MAX_SHUFFLE_BYTES = 8 << 20;

    private SingleTaskJob() {}

    /** A job that allows no retries may have static state that cannot be reset, as in an embedded cluster. */
    static boolean canStartAgain(JobRequest request) {
        return request.getOptions().getFailureBudget() != 1;
    }

    /**
     * Returns whether a job runs as a single task. It must be small, cheap to repeat after a failure, and have no
     * explicit number of reducers or split size.
     *
     * @param bytes the total input size
     */
    static boolean appliesTo(JobGraph graph, JobRequest request, long bytes) {
        return !graph.isOneStep()
                && graph.traits().allowsExtraCalls()
                && !graph.setsTasks()
                && graph.sinks().stream().allMatch(sink -> sink.output().canConcatenate())
                && bytes <= MAX_INPUT_BYTES
                && JobRequests.workerOptions(request).getReducers() == 0
                && JobRequests.workerOptions(request).getSplitBytes() == 0
                && request.getOptions().getSkippableRecords() == 0;
    }

    /**
     * Runs the job.
     *
     * @param graphs the source of the graphs of its tasks
     * @param listing the input files, which must not change during the run
     * @param number the attempt's number in the staging area
     * @param version the version of the map output table, which is empty
     * @param isTentative whether to give up and ask for ordinary steps if the data grows
     */
    public static AttemptOutcome run(
            GraphSource graphs,
            JobInputs inputs,
            JobListing listing,
            TaskEnvironment environment,
            int number,
            long version,
            boolean isTentative)
            throws TaskException, IOException {
        ShuffleLimit limit = new ShuffleLimit(isTentative ? MAX_SHUFFLE_BYTES : Long.MAX_VALUE);
        String name = PartName.ofReduce(0);
        try (SinglePartOutput parts = new SinglePartOutput(environment.output(), name, number)) {
            SequentialJob job = new SequentialJob(
                    environment.with(parts), new SplitRequest(inputs.patterns(), 1, 0, 1), UnaryOperator.identity());
            job.with(limit).run(graphs);
            listing.checkUnchanged();
            Part part = parts.commit()
                    .map(ResultMessages::part)
                    .orElseGet(() -> Part.newBuilder().setName(name).build());
            return ResultMessages.counted(job.counters())
                    .setReduced(ReduceOutcome.newBuilder().setPart(part).setConsumedVersion(version))
                    .build();
        } catch (TaskCancelledException e) {
            if (!limit.isExceeded()) {
                throw e;
            }

            return AttemptOutcome.newBuilder()
                    .setIntermediate(IntermediateOutcome.newBuilder().setConsumedVersion(version))
                    .build();
        }
    }
}
