package dev.jangada.benchmarks.load;

import com.google.protobuf.ByteString;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.Counter;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.MapOutcome;
import dev.jangada.protocol.v1.Nothing;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.PlanChunk;
import dev.jangada.protocol.v1.ReduceOutcome;
import dev.jangada.protocol.v1.TaskStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Fabricates attempt outcomes that are as large as those of a real job. The job's argument {@code tasks} sets the
 * number of map tasks, and its options set the number of reduce tasks.
 */
final class SimulatedWork {
    private static final String TASKS = "tasks";
    private static final long SPLIT_BYTES = 64L << 20;
    private static final int SPLITS_PER_FILE = 16;
    private static final int SPLITS_PER_CHUNK = 2_000;

    private SimulatedWork() {}

    static RealPlanner.Result plan(JobDescription job, Assignment assignment) {
        return new RealPlanner.Result(splits(assignment.getAttempt(), job), outcome(assignment.getAttempt(), job, 0));
    }

    /** Returns the splits of {@code job}, in chunks as a real worker sends them. */
    private static List<PlanChunk> splits(AttemptRef plan, JobDescription job) {
        List<PlanChunk> chunks = new ArrayList<>();
        int maps = maps(job);
        for (int first = 0; first < maps; first += SPLITS_PER_CHUNK) {
            PlanChunk.Builder chunk = PlanChunk.newBuilder().setAttempt(plan).setFirstIndex(first);
            for (int i = first; i < Math.min(maps, first + SPLITS_PER_CHUNK); i++) {
                chunk.addSplits(ByteString.copyFrom(split(i).encode()));
            }
            chunks.add(chunk.build());
        }
        return chunks;
    }

    private static Split split(int index) {
        String name = String.format(Locale.ROOT, "year=2026/part-%06d.txt", index / SPLITS_PER_FILE);
        long offset = index % SPLITS_PER_FILE * SPLIT_BYTES;
        return new Split(
                index, List.of(new FileRange("/data/warehouse/visits/" + name, name, offset, SPLIT_BYTES, 0, 0)));
    }

    /** Returns the outcome of {@code attempt}, as if it had read the map outputs at {@code version}. */
    static Outcome outcome(AttemptRef attempt, JobDescription job, long version) {
        return Outcome.newBuilder()
                .setAttempt(attempt)
                .setCommitted(result(attempt, job, version))
                .build();
    }

    private static AttemptOutcome result(AttemptRef attempt, JobDescription job, long version) {
        AttemptOutcome.Builder result = AttemptOutcome.newBuilder();
        int index = attempt.getIndex();
        if (attempt.getStage() == TaskStage.PLAN) {
            int maps = maps(job);
            return result.setPlanned(Plan.newBuilder()
                            .setMaps(maps)
                            .setReduces(
                                    JobRequests.workerOptions(job.getRequest()).getReducers())
                            .setDeterministic(true)
                            .setPublishes(job.getRequest().hasOutput())
                            .setInputFiles((maps + SPLITS_PER_FILE - 1) / SPLITS_PER_FILE)
                            .setInputBytes(maps * SPLIT_BYTES))
                    .build();
        }
        if (attempt.getStage() == TaskStage.MAP) {
            count(result, index, Counter.MAP_INPUT_RECORDS, Counter.SPILLED_BYTES);
            return result.setMapped(MapOutcome.newBuilder().setOutputBytes(SPLIT_BYTES / 2 + index))
                    .build();
        }
        if (attempt.getStage() == TaskStage.REDUCE) {
            count(result, index, Counter.SHUFFLE_BYTES, Counter.OUTPUT_BYTES);
            Part part = Part.newBuilder()
                    .setName(String.format(Locale.ROOT, "part-r-%05d", index))
                    .setRecords(1_000_000L + index)
                    .setBytes(SPLIT_BYTES)
                    .setCrc32C(index)
                    .build();
            return result.setReduced(ReduceOutcome.newBuilder().setPart(part).setConsumedVersion(version))
                    .build();
        }
        return result.setDone(Nothing.getDefaultInstance()).build();
    }

    /** Adds a value for each counter between {@code from} and {@code to}. */
    private static void count(AttemptOutcome.Builder result, int index, Counter from, Counter to) {
        for (Counter counter : Counter.values()) {
            if (counter.compareTo(from) >= 0 && counter.compareTo(to) <= 0 && counter != Counter.RECORDS_SKIPPED) {
                result.putCounters(counter.label(), 1_000_000L + index);
            }
        }
    }

    private static int maps(JobDescription job) {
        for (Argument argument : job.getRequest().getArgumentsList()) {
            if (argument.getKey().equals(TASKS)) {
                return Integer.parseInt(argument.getValue());
            }
        }
        throw new IllegalArgumentException("job " + job.getJob() + " does not say how many tasks it has");
    }
}
