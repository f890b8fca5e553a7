package dev.jangada.master.ratis.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ElectionBackoffTest {
    private static final long RECOVERY = ElectionBackoff.RECOVERY.toNanos();

    private final ElectionBackoff backoff = new ElectionBackoff(5);

    @Test
    void electionsThatSucceedChangeNothing() {
        for (long term = 6; term < 20; term++) {
            assertThat(backoff.factor(term, term - 1, 0)).isOne();
            assertThat(backoff.factor(term, term, 0)).isOne();
        }
    }

    @Test
    void splitVotesBetweenLeadersChangeNothing() {
        for (long applied = 5; applied < 20; applied += 2) {
            assertThat(backoff.factor(applied + 1, applied, 0)).isOne();
            assertThat(backoff.factor(applied + 2, applied, 0)).isOne();
        }
    }

    @Test
    void restartedMasterThatHasAppliedNothingYetDoesNotBackOff() {
        assertThat(backoff.factor(5, 0, 0)).isOne();
        assertThat(backoff.factor(9, 0, 0)).isOne();
    }

    @Test
    void eachRepeatedFailureDoublesTheFactorUpToItsLimit() {
        assertThat(LongStream.rangeClosed(6, 12).mapToObj(term -> backoff.factor(term, 5, 0)))
                .containsExactly(1, 1, 2, 4, 8, 16, 32);
        LongStream.range(13, 99).forEach(term -> backoff.factor(term, 5, 0));
        assertThat(backoff.factor(99, 5, 0)).isEqualTo(ElectionBackoff.FACTOR_MAX);
    }

    @Test
    void factorOutlastsTheElectionAndThenHalves() {
        LongStream.rangeClosed(6, 9).forEach(term -> backoff.factor(term, 5, RECOVERY));

        assertThat(backoff.factor(9, 9, 2 * RECOVERY - 1)).isEqualTo(4);
        assertThat(backoff.factor(9, 9, 2 * RECOVERY)).isEqualTo(2);
        assertThat(backoff.factor(9, 9, 3 * RECOVERY - 1)).isEqualTo(2);
        assertThat(backoff.factor(9, 9, 3 * RECOVERY)).isOne();
        assertThat(backoff.factor(9, 9, 9 * RECOVERY)).isOne();
    }

    @Test
    void factorGrowsEvenIfEachElectionTakesLongerThanTheRecovery() {
        for (long term = 6; term < 12; term++) {
            backoff.factor(term, 5, 3 * term * RECOVERY);
            backoff.factor(term, 5, (3 * term + 2) * RECOVERY);
        }
        assertThat(backoff.factor(11, 5, 40 * RECOVERY)).isEqualTo(16);
    }

    @Test
    void onlyALeaderThatStepsDownRepeatedlyBacksOff() {
        backoff.steppedDown(0);
        backoff.steppedDown(2 * RECOVERY);
        assertThat(backoff.factor(5, 5, 2 * RECOVERY)).isOne();

        backoff.steppedDown(2 * RECOVERY + 1);
        backoff.steppedDown(2 * RECOVERY + 2);
        assertThat(backoff.factor(5, 5, 2 * RECOVERY + 2)).isEqualTo(4);
    }

    @Test
    void lateAnswersRaiseTheFactorForAsLongAsTheyAreMeasured() {
        backoff.measured(0.9, 0);
        assertThat(backoff.factor(5, 5, 0)).isOne();

        backoff.measured(11, 0);
        backoff.measured(11, RECOVERY);
        assertThat(backoff.factor(5, 5, RECOVERY)).isEqualTo(16);
        backoff.measured(0.1, 2 * RECOVERY);
        assertThat(backoff.factor(5, 5, 2 * RECOVERY)).isEqualTo(8);
    }
}
