package dev.jangada.benchmarks.load;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.PlanChunk;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.task.AttemptRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Runs a plan task with the code of a real worker, and collects its splits. Owned by one thread. */
final class RealPlanner implements AttemptListener {
    private static final long ATTEMPT_MEMORY_BYTES = 128 << 20;
    private final List<PlanChunk> chunks = new ArrayList<>();

    /** The messages that a worker sends for a plan task. */
    record Result(List<PlanChunk> chunks, Outcome outcome) {
        String describe() {
            if (!outcome.hasCommitted()) {
                return "planning failed: " + outcome.getFailed().getMessage();
            }
            Plan plan = outcome.getCommitted().getPlanned();
            return String.format(
                    Locale.ROOT,
                    "planned %,d files of %.1f TB in %.1f s: %,d maps, %,d partitions, %,d kB of splits, %,d kB for"
                            + " every worker",
                    plan.getInputFiles(),
                    plan.getInputBytes() / 1e12,
                    outcome.getRunMillis() / 1e3,
                    plan.getMaps(),
                    plan.getReduces(),
                    chunks.stream().mapToLong(PlanChunk::getSerializedSize).sum() / 1000,
                    plan.getShared().size() / 1000);
        }
    }

    private RealPlanner() {}

    /** Plans a built-in job. The attempt's log is written below {@code directory}. */
    static Result plan(JobDescription job, Assignment assignment, Path directory) {
        WorkerToken self =
                WorkerToken.newBuilder().setWorker("planner").setEpoch(1).build();
        ExecutorContext context =
                new ExecutorContext(self, "planner", directory.resolve("planner"), 1, ATTEMPT_MEMORY_BYTES);
        try (JobRuntime runtime = new JobRuntime(job, new JobRuntime.SharedResources(context, digests -> List.of()))) {
            RealPlanner listener = new RealPlanner();
            return new Result(
                    listener.chunks, new AttemptRunner(runtime, assignment, new AttemptControl(), listener).run());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void accept(ExecutorEvent event) {
        if (event.hasPlanned()) {
            chunks.add(event.getPlanned());
        }
    }
}
