package dev.jangada.master.ratis.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReconnectPolicyTest {
    private static final long BEGIN = Long.MAX_VALUE - 1_000_000; // the clock may wrap around

    private final ReconnectPolicy policy = new ReconnectPolicy(ReconnectPolicy.Times.USUAL);
    private long second;

    private boolean isDue(long silentSeconds, boolean isLeader, boolean hasFailed) {
        return policy.isDue(
                Duration.ofSeconds(silentSeconds), isLeader, hasFailed, BEGIN + TimeUnit.SECONDS.toNanos(second++));
    }

    /** Lets a master be silent for a time, and returns the seconds of that time at which its connection is replaced. */
    private List<Long> replacements(long seconds, boolean isLeader, boolean hasFailed) {
        return LongStream.rangeClosed(0, seconds)
                .filter(silent -> isDue(silent, isLeader, hasFailed))
                .boxed()
                .toList();
    }

    @Test
    void leaderReplacesASilentConnectionSoonAndGivesEachNewOneTwiceTheTime() {
        assertThat(replacements(200, true, false)).containsExactly(3L, 13L, 33L, 73L, 153L);
    }

    @Test
    void masterWithoutALeaderLetsAConnectionOpen() {
        assertThat(replacements(200, false, false)).containsExactly(10L, 20L, 40L, 80L, 160L);
    }

    @Test
    void connectionThatFailsIsReplacedAtAConstantInterval() {
        assertThat(replacements(22, false, true)).containsExactly(5L, 10L, 15L, 20L);
    }

    @Test
    void connectionThatBeginsToOpenAfterFailuresIsLeftAlone() {
        assertThat(replacements(10, false, true)).containsExactly(5L, 10L);

        assertThat(LongStream.rangeClosed(11, 19).anyMatch(silent -> isDue(silent, false, false)))
                .isFalse();
    }

    @Test
    void timeThatAConnectionHasNeededIsKeptUntilTheMasterHasAnsweredForAWhile() {
        assertThat(replacements(15, true, false)).containsExactly(3L, 13L);
        assertThat(replacements(19, true, false)).isEmpty();

        LongStream.rangeClosed(0, ReconnectPolicy.RECOVERY.toSeconds()).forEach(unused -> isDue(0, true, false));
        assertThat(replacements(5, true, false)).containsExactly(3L);
    }
}
