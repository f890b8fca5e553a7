package dev.jangada.chaos.check;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.check.MachineLoad.Deadline;
import dev.jangada.chaos.fault.Impact;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MachineLoadTest {
    private static final Loss FENCE = new Loss(Loss.Kind.FENCE, 1, Set.of("w1"), false, "w1 was lost");

    private Duration now = Duration.ZERO;
    private final MachineLoad load = new MachineLoad(() -> now.toNanos());
    private final CheckResults findings = new CheckResults(violation -> {});
    private final CostLedger ledger = new CostLedger(findings, load);

    /** Lets time pass, with a stall at the end of every 100 ms. */
    private void run(int seconds, int stallMillis) {
        for (int round = 0; round < 10 * seconds; round++) {
            now = now.plusMillis(100);
            load.stalled(ofMillis(stallMillis));
        }
    }

    private void pause(int seconds) {
        now = now.plusSeconds(seconds);
        load.stalled(ofSeconds(seconds));
    }

    @Test
    void busyMachineExcusesNothing() {
        ledger.began("#1 kill of m1", Set.of(), Impact.Damage.ANY);
        run(30, 20);
        pause(1);
        ledger.charge(FENCE, Duration.ZERO);
        assertThat(load.overloadedSince(Duration.ZERO)).isZero();
        assertThat(findings.violations()).hasSize(1);
    }

    @Test
    void fenceOnAStarvedMachineIsNotBlamedOnTheFault() {
        ledger.began("#1 kill of m1", Set.of(), Impact.Damage.ANY);
        run(10, 70);
        ledger.charge(FENCE, Duration.ZERO);
        assertThat(findings.violations()).isEmpty();
        assertThat(ledger.costs().get(0).losses()).isEmpty();
        assertThat(ledger.fencesInOverload()).containsExactly(FENCE);
    }

    @Test
    void overloadExcusesNoLostFinishedWork() {
        ledger.began("#1 kill of m1", Set.of(), Impact.Damage.ANY);
        pause(10);
        ledger.charge(new Loss(Loss.Kind.ATTEMPT, 1, Set.of("w1"), false, "an attempt was lost"), Duration.ZERO);
        ledger.charge(new Loss(Loss.Kind.TASKS, 1, Set.of("w1"), false, "an output was lost"), Duration.ZERO);
        ledger.charge(new Loss(Loss.Kind.ROLLBACK, 1, Set.of("w1"), false, "rolled back"), Duration.ZERO);
        assertThat(findings.violations())
                .hasSize(2)
                .allSatisfy(violation -> assertThat(violation.message()).contains("the machine was overloaded"));
        assertThat(ledger.fencesInOverload()).isEmpty();
        assertThat(ledger.costs().get(0).losses()).isEmpty();
    }

    @Test
    void overloadHidesNoCostThatAFaultExplains() {
        ledger.began("#1 kill of w1", Set.of("w1"), Impact.Damage.ANY);
        pause(10);
        ledger.charge(FENCE, Duration.ZERO);
        assertThat(ledger.costs().get(0).losses()).containsExactly(FENCE);
    }

    @Test
    void earlierOverloadExcusesNoLaterLoss() {
        pause(6);
        run(20, 0);
        ledger.charge(FENCE, ofSeconds(20));
        assertThat(findings.violations()).hasSize(1);
    }

    @Test
    void overloadExtendsADeadlineButNotForEver() {
        Deadline deadline = load.deadline(ofSeconds(10));
        pause(30);
        assertThat(deadline.remaining()).isEqualTo(ofSeconds(10));
        pause(30);
        assertThat(deadline.isOver()).isTrue();
    }
}
