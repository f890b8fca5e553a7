package dev.jangada.console.view.runs;

import dev.jangada.common.CacheReport;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.master.leader.SampleCluster;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** One run of a nightly job through the core, in simulated time. A test changes its fields to plant a cause. */
final class Night {
    private static final long TICK = 100;
    private static final List<WorkerRef> WORKERS = IntStream.rangeClosed(1, 4)
            .mapToObj(number -> new WorkerRef(new WorkerId("w" + number), 1))
            .toList();

    String submitter = "ana";
    String jar = "a".repeat(64);
    int maps = 16;
    double size = 1;
    double output = 1;
    int slots = 4;
    long startMillis;
    double codeFactor = 1;
    double firstWorkerFactor = 1;
    double hotFactor = 1;
    int failingMaps;
    int cachedMaps;
    long blockedMillis;
    long newLineMillis;
    long publishMillis = 200;

    private record Running(AttemptId id, long millis, long end) {}

    private final SampleCluster cluster;
    private final Random random;
    private final Map<WorkerRef, Running> running = new LinkedHashMap<>();

    Night(SampleCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    static SampleCluster cluster() {
        SampleCluster cluster = new SampleCluster();
        WORKERS.stream().skip(2).forEach(worker -> cluster.register(worker.worker()));
        return cluster;
    }

    Job run() {
        cluster.pass(60_000);
        var id = cluster.state().nextJobId();
        var spec = new JobSpec(
                "visits",
                new JobSpec.Program.UserClass("Visits"),
                List.of(jar),
                List.of(new JobSpec.Argument("wait", String.valueOf(newLineMillis))),
                List.of(),
                Optional.of(JobSpec.Output.files("/out/" + id)),
                JobSpec.Options.DEFAULT);
        cluster.apply(new Command.SubmitJob(id.value(), spec.with(new JobOrigin(submitter, new TreeMap<>()))));
        Job job = cluster.state().job(id).orElseThrow();
        cluster.pass(startMillis);
        while (!job.isEnded()) {
            WORKERS.stream()
                    .limit(slots)
                    .filter(worker -> !running.containsKey(worker))
                    .forEach(worker -> assign(job, worker));
            cluster.pass(TICK);
            for (WorkerRef worker : WORKERS) {
                Running attempt = running.get(worker);
                if (attempt != null && attempt.end <= cluster.now()) {
                    running.remove(worker);
                    end(job, worker, attempt);
                }
            }
        }
        return job;
    }

    private void assign(Job job, WorkerRef worker) {
        for (Stage stage : job.stages()) {
            if (stage.count(TaskState.READY) > 0) {
                TaskId task = stage.id(stage.nextReady(0));
                AttemptId attempt =
                        task.attempt(job.task(task).map(Task::started).orElse(0));
                cluster.apply(
                        new Command.AssignAttempt(task, worker, AssignmentReason.MAX_FREE_SLOTS),
                        new Command.StartAttempt(attempt, worker));
                double factor =
                        (worker.equals(WORKERS.getFirst()) ? firstWorkerFactor : 1) * random.nextDouble(0.85, 1.15);
                long millis = TICK * Math.max(1, Math.round(factor * millis(task) / TICK));
                running.put(worker, new Running(attempt, millis, cluster.now() + millis));
                return;
            }
        }
    }

    private double millis(TaskId task) {
        return switch (task.kind()) {
            case MAP ->
                task.index() < cachedMaps
                        ? TICK
                        : newLineMillis + 4_000 * size * codeFactor + (task.index() == 5 ? blockedMillis : 0);
            case REDUCE -> (double) records(task) / 50;
            case PUBLISH -> publishMillis;
            default -> 300;
        };
    }

    private long records(TaskId task) {
        return Math.round(
                task.kind() == TaskKind.MAP
                        ? 100_000 * size
                        : 6_250 * size * maps * (task.index() == 0 ? hotFactor : 1));
    }

    private void end(Job job, WorkerRef worker, Running attempt) {
        TaskId task = attempt.id.task();
        if (task.kind() == TaskKind.MAP && attempt.id.number() == 0 && task.index() < failingMaps) {
            cluster.apply(new Command.FailAttempt(attempt.id, worker, new Failure(Failure.Kind.USER_CODE, "no", "")));
            return;
        }
        AttemptResult result = switch (task.kind()) {
            case PLAN -> plan(worker, attempt.id);
            case MAP -> new AttemptResult.Mapped(mapCounters(task), 10, Optional.empty(), ShuffleSize.NONE, 0);
            case REDUCE ->
                new AttemptResult.Reduced(
                        counters(Map.of("reduce.input.records", records(task))),
                        new PartMetadata("part-r-%05d".formatted(task.index()), Math.round(1_000 * output), 1, 0),
                        job.currentStep().mapOutputsVersion());
            case PUBLISH, ABORT, CHECK -> new AttemptResult.Done();
        };
        boolean isHot = task.kind() == TaskKind.REDUCE && task.index() == 0 && hotFactor > 1;
        long inLine = task.kind() == TaskKind.MAP ? attempt.millis - newLineMillis - Math.round(3_000 * size) : 0;
        cluster.apply(new Command.CommitAttempt(
                attempt.id,
                worker,
                result,
                new AttemptStatistics(attempt.millis, isHot ? "\"guest\"" : "", isHot ? records(task) * 9 / 10 : 0),
                List.of(
                        new SlowLine("Visits.java:17", inLine),
                        new SlowLine("Visits.java:30", task.kind() == TaskKind.MAP ? newLineMillis : 0),
                        new SlowLine("Visits.java:9", task.kind() == TaskKind.MAP ? 900 : 0))));
    }

    private CounterSet mapCounters(TaskId task) {
        return counters(
                task.index() < cachedMaps
                        ? Map.of(CacheReport.HITS, 1L, CacheReport.SAVED_MILLIS, 4_000L)
                        : Map.of(CacheReport.MISSES, 1L, "map.input.records", records(task)));
    }

    private static CounterSet counters(Map<String, Long> values) {
        return new CounterSet(new TreeMap<>(values));
    }

    private AttemptResult plan(WorkerRef worker, AttemptId attempt) {
        cluster.apply(new Command.AddSplits(attempt, worker, 0, Collections.nCopies(maps, Blob.EMPTY)));
        return new AttemptResult.Planned(
                new PlanSummary(maps, 4, true, true, Blob.EMPTY, 1, Math.round(1e7 * size * maps)),
                Optional.empty(),
                CounterSet.EMPTY);
    }
}
