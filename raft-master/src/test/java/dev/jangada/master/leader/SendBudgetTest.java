package dev.jangada.master.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.master.FakeWorker;
import dev.jangada.protocol.v1.Directive;
import dev.jangada.protocol.v1.LeaderMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

class SendBudgetTest {
    private final SendBudget budget = new SendBudget();
    private final FakeWorker worker = new FakeWorker("w1", "a", 1);

    private long send(int bytes) {
        worker.reads(false);
        return budget.charge(
                worker,
                List.of(LeaderMessage.newBuilder()
                        .setDirective(Directive.newBuilder().addForgetJobs("j".repeat(bytes)))
                        .build()),
                0);
    }

    @Test
    void largeDirectiveCountsUntilItsStreamHasDrained() {
        assertThat(send(100)).isZero();
        long charged = send(100_000);
        assertThat(SendBudget.MAX_BYTES - budget.available(0))
                .isEqualTo(charged)
                .isGreaterThan(100_000);
        worker.reads(true);
        assertThat(budget.available(0)).isEqualTo(SendBudget.MAX_BYTES);
    }

    @Test
    void workerThatNeverReadsReturnsItsShare() {
        send(100_000);
        assertThat(budget.available(SendBudget.TIMEOUT_MILLIS)).isLessThan(SendBudget.MAX_BYTES);
        assertThat(budget.available(SendBudget.TIMEOUT_MILLIS + 1)).isEqualTo(SendBudget.MAX_BYTES);
    }
}
