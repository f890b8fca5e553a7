package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Invariants;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Simulates a job with steps of 10 minutes on 1,000 preemptible workers, one of which is replaced every minute. The
 * core and the upload policy are real. Tasks and uploads only take virtual time, and a loss is noticed at once.
 */
class PreemptionSimTest {
    private static final long SEED = Long.getLong("sim.seed", 1L);
    private static final int WORKERS = 1_000;
    private static final int STEPS = 3;
    private static final int TASKS_PER_STAGE = 2 * WORKERS;
    private static final int TASK_SECONDS = 150;
    private static final int FETCH_SECONDS = 50;
    private static final int UPLOAD_SECONDS = 15;
    private static final int TICK_SECONDS = 5;

    private final TestCluster cluster = new TestCluster();
    private final Random random = new Random(SEED);
    private final List<Worker> workers = new ArrayList<>();
    private final Map<AttemptId, Integer> taskEnds = new HashMap<>();
    private final Map<AttemptId, Integer> uploadEnds = new HashMap<>();
    private int now;
    private long usedSeconds;

    @Test
    void aLossAMinuteRepeatsLittleWork() {
        System.out.println("PreemptionSimTest: -Dsim.seed=" + SEED);
        for (int i = 0; i < WORKERS; i++) {
            workers.add(start("w" + i));
        }
        Job job = cluster.state().job(cluster.submit()).orElseThrow();
        for (; job.currentStep().id().number() <= STEPS; now += TICK_SECONDS) {
            assertThat(now).as("seconds before the job ends").isLessThan(3_600);
            cluster.at(1_000L * (now + 1));
            if (now > 0 && now % 60 == 0) {
                preempt(job);
            }
            workers.forEach(this::work);
            assign(job.currentStep());
        }
        Invariants.check(cluster.state());

        double repeated = 1 - 2.0 * STEPS * TASKS_PER_STAGE * TASK_SECONDS / usedSeconds;
        System.out.printf("%d losses in %d s; %.2f %% of the slot time was repeated%n", now / 60, now, 100 * repeated);
        assertThat(job.taken().undone()).isZero();
        assertThat(repeated).isStrictlyBetween(0.0, 0.05);
    }

    private Worker start(String id) {
        cluster.apply(new Command.RegisterWorker(
                new WorkerId(id),
                id,
                new WorkerProfile(id + ":1", id, "/tmp", 1, "test", true, Resources.NONE),
                0,
                List.of()));
        return cluster.state().worker(new WorkerId(id)).orElseThrow();
    }

    /** If a map output is lost, the reduces that are still fetching give up their slots. */
    private void preempt(Job job) {
        Worker lost = workers.set(random.nextInt(WORKERS), start("at" + now));
        cluster.apply(new Command.FenceWorker(lost.ref(), WorkerLoss.silentFor(5_000)));
        if (job.currentStep().isCommitted(TaskKind.MAP)) {
            return;
        }
        for (Worker worker : workers) {
            for (Attempt attempt : worker.liveById()) {
                if (attempt.task().kind() == TaskKind.REDUCE
                        && taskEnds.getOrDefault(attempt.id(), 0) - now > TASK_SECONDS - FETCH_SECONDS) {
                    cluster.apply(new Command.ReleaseAttempt(
                            attempt.id(), worker.ref(), new ReleaseReason.ByWorker("a map output is missing")));
                }
            }
        }
    }

    private void work(Worker worker) {
        for (Attempt attempt : worker.liveById()) {
            if (now >= taskEnds.getOrDefault(attempt.id(), 0)) {
                AttemptResult result = attempt.task().kind() == TaskKind.MAP
                        ? new AttemptResult.Mapped(CounterSet.EMPTY, 1, Optional.empty(), ShuffleSize.NONE, 0)
                        : new AttemptResult.Intermediate(CounterSet.EMPTY, 1, 0, ShuffleSize.NONE);
                cluster.apply(new Command.CommitAttempt(attempt.id(), worker.ref(), result));
            }
        }
        for (Attempt output :
                Uploads.due(cluster.state(), worker, 1, cluster.state().timeMillis())) {
            if (now >= uploadEnds.computeIfAbsent(output.id(), id -> now + UPLOAD_SECONDS)) {
                cluster.apply(new Command.ReportUpload(output.id(), worker.ref(), UploadResult.STORED, ""));
            }
        }
    }

    private void assign(Step step) {
        if (step.id().number() > STEPS) {
            return;
        }
        if (step.plan().isEmpty()) {
            plan(step, workers.get(0).ref());
        }
        Stage stage = step.stage(step.isCommitted(TaskKind.MAP) ? TaskKind.REDUCE : TaskKind.MAP)
                .orElseThrow();
        for (Worker worker : workers) {
            int ready = stage.nextReady(0);
            if (ready >= 0 && worker.live().isEmpty()) {
                taskEnds.put(cluster.run(stage.id(ready), worker.ref()), now + TASK_SECONDS);
            }
            usedSeconds += (long) TICK_SECONDS * worker.live().size();
        }
    }

    private void plan(Step step, WorkerRef worker) {
        AttemptId plan = cluster.run(new TaskId(step.id(), TaskKind.PLAN, 0), worker);
        cluster.apply(new Command.AddSplits(plan, worker, 0, Collections.nCopies(TASKS_PER_STAGE, Blob.EMPTY)));
        PlanSummary summary = new PlanSummary(TASKS_PER_STAGE, TASKS_PER_STAGE, true, true, Blob.EMPTY, 1, 1);
        cluster.apply(new Command.CommitAttempt(
                plan,
                worker,
                new AttemptResult.Planned(
                        summary, Optional.of(new NextStep(Blob.EMPTY, List.of())), CounterSet.EMPTY)));
    }
}
