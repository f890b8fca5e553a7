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
        assertThat(LongStream.rangeClosed(6, 10).mapToObj(term -> backoff.factor(term, 5, 0)))
                .containsExactly(1, 1, 2, 4, 4);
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
}
