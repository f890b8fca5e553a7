package dev.jangada.simulator;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Submits jobs until the core refuses, to check the quotas per submitter. Random commands never reach these limits. */
final class QuotaProbe {
    private static final JobSpec.Argument LARGE = new JobSpec.Argument("text", "x".repeat(65_000));

    private final Coordinator core = new Coordinator(new ClusterState());
    private final int arguments;
    private long index;

    private QuotaProbe(int arguments) {
        this.arguments = arguments;
    }

    /** Throws a {@link Violation} unless the quotas are the documented ones. */
    static void run() {
        new QuotaProbe(0).expect(500);
        new QuotaProbe(16).expect(32); // Each job takes 1 MiB.
        new QuotaProbe(0).expectPlans();
    }

    /** The first quota has room for 131,072 tasks without splits. */
    private void expectPlans() {
        WorkerRef worker = new WorkerRef(new WorkerId("w"), 1);
        WorkerProfile profile = new WorkerProfile("w:1", "host", "/d", 2, "1", false, Resources.NONE);
        apply(new Command.RegisterWorker(worker.worker(), "p", profile, 0, List.of()));
        for (int number = 1; number <= 2; number++) {
            submit("");
            AttemptId plan = new TaskId(new JobId("job-" + number), TaskKind.PLAN, 0).attempt(0);
            apply(new Command.AssignAttempt(plan.task(), worker, AssignmentReason.MAX_FREE_SLOTS));
            PlanSummary summary = new PlanSummary(0, 100_000, true, false, Blob.EMPTY, 1, 1);
            Reply reply = apply(new Command.CommitAttempt(
                    plan, worker, new AttemptResult.Planned(summary, Optional.empty(), CounterSet.EMPTY)));
            SimCheck.PLANS_FIT.require(reply instanceof Reply.Accepted == (number == 1), plan + " got " + reply);
        }
    }

    private Reply apply(Command command) {
        index++;
        return core.apply(new EntryPosition(1, index, 1_000, LogFormat.latest()), command)
                .reply();
    }

    private void expect(int share) {
        for (int i = 0; i <= share; i++) {
            SimCheck.QUOTAS_ARE_KEPT.require(submit("ana") == (i < share), "ana has " + i + " of " + share + " jobs");
        }
        SimCheck.QUOTAS_ARE_KEPT.require(submit("bob"), "bob is refused for the jobs of ana");
    }

    private boolean submit(String person) {
        JobSpec spec = new JobSpec(
                "job",
                JobSpec.Program.builtIn("d"),
                List.of(),
                Collections.nCopies(arguments, LARGE),
                List.of(),
                Optional.empty(),
                new JobSpec.Options(2, 3, true, 1_000, 0, 0, 0, HoldPolicy.DEFAULT),
                Blob.EMPTY,
                new JobOrigin(person, new TreeMap<>()));
        return apply(new Command.SubmitJob("token-" + index, spec)) instanceof Reply.JobAccepted;
    }
}
