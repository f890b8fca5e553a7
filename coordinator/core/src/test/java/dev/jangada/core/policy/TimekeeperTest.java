package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.cluster.DateOffsets;
import dev.jangada.core.command.Command;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class TimekeeperTest {
    private static final long DAY = 86_400_000;
    private static final long START = 1_000 * DAY;

    private final TestCluster world = new TestCluster();
    private Timekeeper keeper = new Timekeeper(START);

    /** Runs a tick at which the masters agree that the date is ahead of the log time by {@code offset}. */
    private void tick(long after, long offset) {
        world.at(START + after);
        keeper.due(world.state(), START + after, OptionalLong.of(START + after + offset))
                .ifPresent(world::apply);
    }

    private long offsetAt(long after) {
        return world.state().dates().offsetAt(START + after);
    }

    @Test
    void quietClusterRecordsTheTimeOnceAMinute() {
        tick(59_000, 900);
        assertThat(world.state().timeMillis()).isZero();
        tick(60_000, 900);
        tick(119_000, 900);
        assertThat(world.state().timeMillis()).isEqualTo(START + 60_000);
        assertThat(world.state().dates()).isEqualTo(DateOffsets.NONE);
    }

    @Test
    void outageMovesTheDatesFromTheStartOfTheNextTerm() {
        keeper = new Timekeeper(START + 5_000);
        assertThat(keeper.due(world.state(), START + 5_000, OptionalLong.empty()))
                .isEmpty();
        tick(7_000, 3 * DAY);

        assertThat(offsetAt(4_999)).isZero();
        assertThat(offsetAt(5_000)).isEqualTo(3 * DAY);
    }

    @Test
    void datesFromWrongClocksAreRepairedOnceTheClocksAreRight() {
        tick(0, DAY); // after an outage
        long at = 0;
        for (long error : new long[] {2 * DAY, -2 * DAY}) {
            tick(at + 10_000, DAY + error);
            assertThat(offsetAt(at + 9_000)).isEqualTo(DAY);
            tick(at + 20_000, DAY + error + 4_000); // after a restart
            tick(at + 30_000, DAY);

            assertThat(offsetAt(at + 15_000)).isEqualTo(DAY);
            assertThat(offsetAt(at + 25_000)).isEqualTo(DAY);
            at += 100_000;
        }
    }

    @Test
    void changesOfTheDateAreBounded() {
        for (int i = 1; i <= DateOffsets.MAX_CHANGES + 5; i++) {
            world.at(START + i);
            world.apply(new Command.RecordTime(i * DAY, START + i));
        }
        assertThat(world.state().dates().changes()).hasSize(DateOffsets.MAX_CHANGES);
        assertThat(offsetAt(0)).isEqualTo(6 * DAY);
    }
}
