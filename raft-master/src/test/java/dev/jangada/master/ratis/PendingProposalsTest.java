package dev.jangada.master.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.NotLeadingException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingProposalsTest {
    private final PendingProposals proposals = new PendingProposals(Runnable::run, 2);

    private CompletableFuture<AppliedBatch> add(long term, long batch) {
        return Objects.requireNonNull(proposals.add(term, batch));
    }

    @Test
    void proposalCompletesWhenItIsApplied() {
        CompletableFuture<AppliedBatch> future = add(3, 1);
        AppliedBatch applied = new AppliedBatch(3, 10, List.of());
        proposals.applied(3, 1, applied);
        assertThat(future).isCompletedWithValue(applied);
        assertThat(proposals.size()).isZero();
    }

    @Test
    void entryOfAnEarlierProcessIsNotMistakenForAProposal() {
        CompletableFuture<AppliedBatch> future = add(3, 1);
        proposals.applied(2, 1, new AppliedBatch(2, 9, List.of()));
        assertThat(future).isNotDone();
    }

    @Test
    void boundTurnsProposalsAway() {
        assertThat(proposals.add(3, 1)).isNotNull();
        assertThat(proposals.add(3, 2)).isNotNull();
        assertThat(proposals.add(3, 3)).isNull();
        proposals.unknown(1, "test");
        assertThat(proposals.add(3, 3)).isNotNull();
    }

    @Test
    void lostLeadershipLeavesEveryOutcomeUnknown() {
        CompletableFuture<AppliedBatch> first = add(3, 1);
        CompletableFuture<AppliedBatch> second = add(3, 2);
        proposals.allUnknown("test");
        assertThat(first)
                .failsWithin(java.time.Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(NotLeadingException.class);
        assertThat(second).isCompletedExceptionally();
        assertThat(proposals.unknown(1, "again")).isFalse();
    }
}
