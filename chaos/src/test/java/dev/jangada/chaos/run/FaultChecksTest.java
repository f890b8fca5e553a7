package dev.jangada.chaos.run;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.fault.Impact;
import dev.jangada.client.WorkerStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FaultChecksTest {
    private static WorkerStatus worker(String id, int attempts, int outputs) {
        return new WorkerStatus(id, 1, "ACTIVE", "", 2, attempts, outputs, true, Duration.ZERO, "", 0);
    }

    @Test
    void faultOfAWorkerHitsOnlyItsAttemptsAndOutputs() {
        List<WorkerStatus> workers = List.of(worker("w1", 1, 0), worker("w2", 0, 3), worker("w3", 0, 0));
        assertThat(FaultChecks.hadWork(Impact.on("w1"), workers)).isTrue();
        assertThat(FaultChecks.hadWork(Impact.on("w2"), workers)).isTrue();
        assertThat(FaultChecks.hadWork(Impact.on("w3"), workers)).isFalse();
    }

    @Test
    void faultOfTheMastersHitsOnlyWhileAnAttemptRuns() {
        for (Impact impact : List.of(Impact.on("m1"), Impact.NONE)) {
            assertThat(FaultChecks.hadWork(impact, List.of(worker("w1", 1, 0)))).isTrue();
            assertThat(FaultChecks.hadWork(impact, List.of(worker("w1", 0, 0)))).isFalse();
        }
    }

    @Test
    void delayOfAFaultStartsWithTheFaultAndEndsWithTheWait() {
        AtomicInteger seconds = new AtomicInteger(20);
        JobWaits waits = new JobWaits(() -> ofSeconds(seconds.get()));
        waits.waitedSince(ofSeconds(5));
        assertThat(waits.longest(ofSeconds(12), ofSeconds(15))).isEqualTo(ofSeconds(8));
        assertThat(waits.longest(ofSeconds(1), ofSeconds(4))).isZero();
        assertThat(waits.longest(ofSeconds(21), ofSeconds(30))).isZero();
    }
}
