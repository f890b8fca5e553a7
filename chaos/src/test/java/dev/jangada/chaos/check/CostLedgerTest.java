package dev.jangada.chaos.check;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.fault.Impact;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.progress.FinishedWork;
import dev.jangada.core.report.Failure;
import dev.jangada.master.text.HistoryText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CostLedgerTest {
    private final CheckResults findings = new CheckResults(violation -> {});
    private final CostLedger ledger = new CostLedger(findings, new MachineLoad(() -> 0));

    private static Loss fence(String worker) {
        return new Loss(Loss.Kind.FENCE, 1, Set.of(worker), false, worker + " was lost");
    }

    /** Converts the event with the master's own code. The text is replaced, because no cost may depend on it. */
    private static Optional<Loss> read(JobHistoryEvent event) {
        var entry = HistoryText.of(new HistoryEntry(0, 1, 1, event));
        return Loss.of("job-1", entry.toBuilder().setText("word").build());
    }

    private List<Integer> counts(Loss.Kind kind) {
        return ledger.costs().stream().map(cost -> cost.count(kind)).toList();
    }

    @Test
    void faultOfAMasterExplainsNoLoss() {
        ledger.began("#1 pause of m1", Set.of(), Impact.Damage.ANY);
        ledger.charge(fence("w1"), Duration.ZERO);
        ledger.charge(new Loss(Loss.Kind.TASKS, 1, Set.of(), false, "a reduce task runs again"), Duration.ZERO);
        assertThat(findings.violations())
                .hasSize(2)
                .allSatisfy(violation -> assertThat(violation.toString())
                        .startsWith("I: no fault explains")
                        .endsWith("(noticed after fault #1 pause of m1)"));
        assertThat(counts(Loss.Kind.FENCE)).containsExactly(0);
    }

    @Test
    void faultOfAWorkerExplainsOnlyItsOwnLosses() {
        ledger.began("#1 kill of w1", Set.of("w1"), Impact.Damage.ANY);
        ledger.charge(fence("w1"), Duration.ZERO);
        assertThat(findings.violations()).isEmpty();
        ledger.charge(fence("w2"), Duration.ZERO);
        assertThat(findings.violations()).singleElement().asString().contains("w2 was lost");
    }

    @Test
    void pauseOfUpToTenSecondsExplainsNoRepeatedTask() {
        Loss givenUp = new Loss(Loss.Kind.TASKS, 1, Set.of("w1"), true, "worker w1@1 did not return in time");
        ledger.began("#1 pause of w1", Set.of("w1"), Impact.Damage.ONLY_IF_LONG);
        ledger.lasted(ofSeconds(10));
        ledger.charge(fence("w1"), Duration.ZERO);
        assertThat(findings.violations()).isEmpty();
        ledger.charge(givenUp, Duration.ZERO);
        assertThat(findings.violations()).hasSize(1);

        ledger.began("#2 pause of w1", Set.of("w1"), Impact.Damage.ONLY_IF_LONG);
        ledger.lasted(ofSeconds(30));
        ledger.charge(givenUp, Duration.ZERO);
        assertThat(findings.violations()).hasSize(1);
        ledger.charge(new Loss(Loss.Kind.TASKS, 1, Set.of("w1"), false, "worker w1@1 was fenced"), Duration.ZERO);
        assertThat(findings.violations()).hasSize(2);
    }

    @Test
    void shortRestartExplainsOnlyOutputsThatWereGivenUp() {
        ledger.began(
                "#1 kill of w1", Set.of("w1"), Impact.restarting(Set.of("w1")).damage());
        ledger.lasted(ofSeconds(2));
        ledger.charge(new Loss(Loss.Kind.TASKS, 1, Set.of("w1"), true, "w1@1 did not return in time"), Duration.ZERO);
        assertThat(findings.violations()).isEmpty();
        ledger.charge(new Loss(Loss.Kind.TASKS, 1, Set.of("w1"), false, "worker w1@1 was fenced"), Duration.ZERO);
        assertThat(findings.violations()).hasSize(1);
    }

    @Test
    void preemptionExplainsNoRollback() {
        ledger.began("#1 preemption of w1", Set.of("w1"), Impact.Damage.NO_ROLLBACK);
        ledger.charge(fence("w1"), Duration.ZERO);
        ledger.charge(new Loss(Loss.Kind.TASKS, 1, Set.of("w1"), false, "an output was not stored yet"), Duration.ZERO);
        ledger.charge(new Loss(Loss.Kind.ROLLBACK, 1, Set.of("w1"), false, "rolled back"), Duration.ZERO);
        assertThat(findings.violations()).singleElement().asString().contains("rolled back");
    }

    @Test
    void lateLossIsChargedToTheFaultThatExplainsItUntilItsAftermathIsOver() {
        ledger.began("#1 cut of w1", Set.of("w1"), Impact.Damage.ANY);
        ledger.healed(ofSeconds(10));
        ledger.began("#2 kill of m1", Set.of(), Impact.Damage.ANY);
        ledger.charge(fence("w1"), CostLedger.GRACE_PERIOD.plusSeconds(10));
        assertThat(findings.violations()).isEmpty();
        assertThat(counts(Loss.Kind.FENCE)).containsExactly(1, 0);

        ledger.charge(fence("w1"), CostLedger.GRACE_PERIOD.plusSeconds(11));
        assertThat(findings.violations()).hasSize(1);
        assertThat(counts(Loss.Kind.FENCE)).containsExactly(1, 0);
    }

    @Test
    void lossWithoutAnyFaultIsAViolation() {
        ledger.charge(fence("w1"), Duration.ZERO);
        assertThat(findings.violations()).singleElement().asString().contains("before the first fault");
    }

    @Test
    void historyIsReadForFinishedWorkAndTheWorkersItNames() {
        WorkerRef holder = new WorkerRef(new WorkerId("w10"), 2);
        WorkerRef other = new WorkerRef(new WorkerId("w2"), 1);
        TaskId reduce = new TaskId(new JobId("job-1"), TaskKind.REDUCE, 1);
        Cause fetch = new Cause.FetchFailed(holder, reduce.attempt(0), other, "the checksum is wrong");
        Cause givenUp = new Cause.WorkerLost(holder, Cause.Handling.GIVEN_UP, WorkerLoss.silentFor(5_000));
        Set<String> both = Set.of("w10", "w2");

        assertThat(read(new JobHistoryEvent.OutputsLost(StepId.parse("job-1"), holder, 1_200, List.of(1), fetch)))
                .hasValue(new Loss(Loss.Kind.TASKS, 1_200, both, false, "job-1: word"));
        assertThat(read(new JobHistoryEvent.StepsUndone(fetch, Optional.empty(), FinishedWork.NONE)))
                .hasValue(new Loss(Loss.Kind.ROLLBACK, 1, both, false, "job-1: word"));
        assertThat(read(new JobHistoryEvent.ReduceOutputLost(reduce, holder, givenUp)))
                .hasValue(new Loss(Loss.Kind.TASKS, 1, Set.of("w10"), true, "job-1: word"));
    }

    @Test
    void attemptIsLostUnlessItsOwnCodeOrItsJobEndedIt() {
        Cause released = new Cause.Released(new ReleaseReason.InputBehindSlowLink());
        Cause failed = new Cause.Failed("its output was lost");

        assertThat(ended(AttemptState.STOPPED, Optional.empty(), released)).hasValue(Loss.Kind.ATTEMPT);
        assertThat(ended(AttemptState.FAILED, Optional.of(Failure.Kind.FETCH), failed))
                .hasValue(Loss.Kind.ATTEMPT);
        assertThat(ended(AttemptState.FAILED, Optional.of(Failure.Kind.USER_CODE), failed))
                .isEmpty();
        assertThat(ended(AttemptState.STOPPED, Optional.empty(), new Cause.JobStopped()))
                .isEmpty();
    }

    private static Optional<Loss.Kind> ended(AttemptState state, Optional<Failure.Kind> failure, Cause cause) {
        TaskId map = new TaskId(new JobId("job-1"), TaskKind.MAP, 0);
        WorkerRef worker = new WorkerRef(new WorkerId("w1"), 1);
        return read(new JobHistoryEvent.AttemptEnded(map.attempt(0), worker, state, failure, cause))
                .map(Loss::kind);
    }
}
