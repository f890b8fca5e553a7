package dev.jangada.console.view.explain;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanOutline;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.protocol.v1.StepNode;
import dev.jangada.protocol.v1.UpcomingSteps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;

/**
 * Runs a random job through the core in simulated time, and keeps its own account of what happened. A job has one step,
 * three steps, or a loop between two steps. Its attempts wait for JVMs and fail, and its workers and leaders are lost.
 */
final class TimedRun {
    private static final long TICK = 100;

    /** A step of the job. Its tasks take the given time, give or take 30%. */
    record Shape(StepNode node, int maps, long mapMillis, int reduces, long reduceMillis, long jvmMillis) {}

    private record Running(AttemptId id, long start, long end) {}

    final SampleCluster cluster = new SampleCluster();
    final Job job;
    final List<Shape> shapes = new ArrayList<>();
    final int iterations;

    long waitedMillis;
    int failovers;
    int failedAttempts;
    int lostAttempts;
    int lostOutputs;

    /** The time in which a task of each step ran, by the step's name. */
    final Map<String, Long> stepMillis = new HashMap<>();

    /** When each stage last committed a task, by {@link #stage}. */
    final Map<String, Long> stageEnds = new HashMap<>();

    long loopEnd;
    long lossMillis;

    private final Random random;
    private final List<WorkerRef> workers = new ArrayList<>(List.of(SampleCluster.W1, SampleCluster.W2));
    private final Map<WorkerRef, Running> running = new LinkedHashMap<>();
    private final Map<TaskId, WorkerRef> holders = new HashMap<>();
    private final long firstSlotMillis;

    TimedRun(long seed) {
        random = new Random(new Random(seed).nextLong());
        for (int i = 3 + random.nextInt(6); workers.size() < i; ) {
            workers.add(new WorkerRef(new WorkerId("w" + (workers.size() + 1)), 1));
            cluster.register(workers.get(workers.size() - 1).worker());
        }
        int kind = random.nextInt(4);
        iterations = kind == 3 ? 8 + random.nextInt(12) : 1;
        for (int entry = 1; entry <= (kind < 2 ? 1 : 3); entry++) {
            shapes.add(shape(entry, kind < 2 ? 150 : kind == 2 ? 40 : 4, iterations > 1 && entry == 2));
        }
        firstSlotMillis = cluster.now() + (random.nextInt(3) == 0 ? TICK * random.nextInt(400) : 0);
        var id = cluster.state().nextJobId();
        cluster.apply(new Command.SubmitJob(
                "token",
                new JobSpec(
                        "drawn",
                        JobSpec.Program.builtIn("drawn"),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.of(JobSpec.Output.files("/out")),
                        JobSpec.Options.DEFAULT.withCheckpointMillis(0))));
        job = cluster.state().job(id).orElseThrow();
    }

    private Shape shape(int entry, int maxMaps, boolean isLoop) {
        StepNode.Builder node = StepNode.newBuilder().setEntry(entry).setOperator("step" + entry);
        if (isLoop) {
            boolean mayConverge = random.nextBoolean();
            node.getLoopBuilder()
                    .setId(1)
                    .setMaxIterations(mayConverge ? 1_000 : iterations)
                    .setMayConverge(mayConverge);
        }
        return new Shape(
                node.build(),
                1 + random.nextInt(maxMaps),
                TICK * (2 + random.nextInt(30)),
                1 + random.nextInt(Math.min(maxMaps, 30)),
                TICK * (1 + random.nextInt(30)),
                !isLoop && random.nextBoolean() ? TICK * random.nextInt(200) : 0);
    }

    /** Returns the step that the job is in. */
    Shape current() {
        int number = job.currentStep().id().number();
        return shapes.get(number == 1 ? 0 : number <= 1 + iterations ? 1 : 2);
    }

    /** Identifies a stage of the current step, given as in {@code map stage}. */
    String stage(String part) {
        return job.currentStep().id() + " " + part;
    }

    /** Advances the time, and returns whether an attempt has ended. */
    boolean tick() {
        workers.stream().filter(worker -> !running.containsKey(worker)).forEach(this::assign);
        running.forEach((worker, attempt) -> {
            if (attempt.start == cluster.now()) {
                cluster.apply(new Command.StartAttempt(attempt.id, worker));
            }
        });
        List<Running> started = running.values().stream()
                .filter(each -> each.start <= cluster.now())
                .toList();
        if (started.isEmpty()) {
            waitedMillis += TICK;
        } else if (started.get(0).id.task().kind() != TaskKind.PUBLISH) {
            stepMillis.merge(current().node.getOperator(), TICK, Long::sum);
        }
        cluster.pass(TICK);
        int before = running.size();
        for (WorkerRef worker : List.copyOf(running.keySet())) {
            if (Objects.requireNonNull(running.get(worker)).end <= cluster.now()) {
                end(worker, running.remove(worker));
            }
        }
        boolean hasEnded = running.size() < before;
        disturb();
        return hasEnded;
    }

    private void disturb() {
        if (!job.isEnded() && random.nextInt(800) == 0) {
            cluster.elect("m" + (1 + random.nextInt(3)));
            failovers++;
        }
        boolean isMapping =
                job.stage(TaskKind.MAP).filter(maps -> !maps.isCommitted()).isPresent();
        if (shapes.size() == 1 && isMapping && lossMillis == 0 && random.nextInt(200) == 0) {
            WorkerRef worker = workers.remove(0);
            cluster.apply(new Command.FenceWorker(worker, WorkerLoss.silentFor(5_000)));
            lossMillis = cluster.now();
            lostAttempts += running.remove(worker) == null ? 0 : 1;
            lostOutputs += Collections.frequency(holders.values(), worker);
        }
    }

    private void assign(WorkerRef worker) {
        for (Stage stage : cluster.now() < firstSlotMillis ? List.<Stage>of() : job.stages()) {
            if (stage.count(TaskState.READY) > 0) {
                TaskId task = stage.id(stage.nextReady(0));
                AttemptId attempt =
                        task.attempt(job.task(task).map(Task::started).orElse(0));
                cluster.apply(new Command.AssignAttempt(task, worker, AssignmentReason.MAX_FREE_SLOTS));
                long mean = task.kind() == TaskKind.MAP
                        ? current().mapMillis
                        : task.kind() == TaskKind.REDUCE ? current().reduceMillis : TICK;
                long millis = TICK * Math.max(1, Math.round(mean * (0.7 + 0.6 * random.nextDouble()) / TICK));
                long start = cluster.now() + (task.kind() == TaskKind.PLAN ? current().jvmMillis : 0);
                running.put(worker, new Running(attempt, start, start + millis));
                return;
            }
        }
    }

    private void end(WorkerRef worker, Running attempt) {
        TaskId task = attempt.id.task();
        if (task.kind() == TaskKind.MAP && attempt.id.number() == 0 && failedAttempts < 3 && random.nextInt(100) == 0) {
            cluster.apply(
                    new Command.FailAttempt(attempt.id, worker, new Failure(Failure.Kind.USER_CODE, "no number", "")));
            failedAttempts++;
            return;
        }
        boolean isLast = current() == shapes.get(shapes.size() - 1);
        AttemptResult result = switch (task.kind()) {
            case PLAN -> plan(worker, attempt.id, isLast);
            case MAP -> new AttemptResult.Mapped(CounterSet.EMPTY, 10, Optional.empty(), ShuffleSize.NONE, 0);
            case REDUCE ->
                isLast
                        ? new AttemptResult.Reduced(
                                CounterSet.EMPTY,
                                new PartMetadata("part-r-%05d".formatted(task.index()), 1, 1, 0),
                                job.currentStep().mapOutputsVersion())
                        : new AttemptResult.Intermediate(
                                CounterSet.EMPTY, 10, job.currentStep().mapOutputsVersion(), ShuffleSize.NONE);
            case PUBLISH, ABORT, CHECK -> new AttemptResult.Done();
        };
        if (task.kind() == TaskKind.MAP) {
            holders.put(task, worker);
        }
        stageEnds.put(
                stage(task.kind() == TaskKind.MAP ? "map stage" : task.kind() == TaskKind.REDUCE ? "reduce stage" : ""),
                cluster.now());
        loopEnd = current().node.hasLoop() ? cluster.now() : loopEnd;
        cluster.apply(new Command.CommitAttempt(
                attempt.id, worker, result, new AttemptStatistics(attempt.end - attempt.start, "", 0)));
    }

    private AttemptResult plan(WorkerRef worker, AttemptId attempt, boolean isLast) {
        Shape shape = current();
        cluster.apply(new Command.AddSplits(attempt, worker, 0, Collections.nCopies(shape.maps, Blob.EMPTY)));
        UpcomingSteps.Builder upcoming = UpcomingSteps.newBuilder();
        shapes.stream().skip(shape.node.getEntry()).forEach(later -> upcoming.addSteps(later.node));
        StepLabel label = new StepLabel(
                shape.node.getOperator(),
                Optional.empty(),
                shape.node.hasLoop() ? job.currentStep().id().number() - 1 : 0,
                shape.node.getLoop().getMaxIterations());
        return new AttemptResult.Planned(
                new PlanSummary(shape.maps, shape.reduces, true, true, Blob.EMPTY, 1, 30)
                        .withLabel(Optional.of(label).filter(any -> shapes.size() > 1))
                        .withOutline(new PlanOutline(
                                shape.node.getEntry(),
                                List.of(),
                                Blob.copyOf(shape.node.toByteArray()),
                                Blob.copyOf(upcoming.build().toByteArray()))),
                isLast ? Optional.empty() : Optional.of(new NextStep(Blob.EMPTY, List.of())),
                CounterSet.EMPTY);
    }
}
