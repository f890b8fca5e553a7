package dev.jangada.master.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LogClockTest {
    private static final long DAY = 86_400_000;
    private static final long STATE = 1_000 * DAY;

    private long monotonic = 5;
    private final LogClock clock = new LogClock(STATE, () -> monotonic);

    @Test
    void newClusterStartsAtTheDate() {
        monotonic += 700;
        assertThat(clock.millis(0)).isEqualTo(STATE + 700);
    }

    @Test
    @Tag("scenario:time-master")
    void dateOfTheMasterDoesNotMoveTheTimeOfTheLog() {
        for (long error : new long[] {2 * DAY, -2 * DAY}) {
            LogClock wrong = new LogClock(STATE + error, () -> monotonic);
            wrong.follow(0);
            assertThat(wrong.millis(STATE)).isEqualTo(STATE);
            monotonic += 1_000;
            assertThat(wrong.millis(STATE)).isEqualTo(STATE + 1_000);
        }
    }

    @Test
    void newLeaderCountsTheTimeSinceTheLastEntry() {
        for (int i = 0; i < 40; i++) {
            clock.follow(STATE);
            monotonic += 1_000;
        }
        assertThat(clock.millis(STATE)).isEqualTo(STATE + 40_000);
    }

    @Test
    void fastFollowerBuildsUpNoLead() {
        for (int i = 0; i <= 100; i++) {
            monotonic += 1_100;
            clock.follow(STATE + i * 1_000L);
        }
        assertThat(clock.millis(STATE + 100_000)).isEqualTo(STATE + 100_000);
    }

    @Test
    void suspendedMachineCountsLittle() {
        clock.millis(STATE);
        monotonic += 2 * DAY;
        assertThat(clock.millis(STATE)).isEqualTo(STATE + LogClock.MAX_STEP_MILLIS);
    }

    @Test
    void masterWithoutAMajorityStopsCounting() {
        for (int i = 0; i < 3_600; i++) {
            clock.follow(STATE);
            monotonic += 1_000;
        }
        assertThat(clock.millis(STATE)).isEqualTo(STATE + LogClock.MAX_LEAD_MILLIS);
    }
}
