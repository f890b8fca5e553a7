package dev.jangada.master.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WriteLagTest {
    private static final long TICK = TimeUnit.MILLISECONDS.toNanos(50);

    private final WriteLag lag = new WriteLag();
    private long tick;

    /** Appends an entry at each tick, and writes each one {@code delay} ticks later. */
    private void run(int ticks, int delay) {
        for (int i = 0; i < ticks; i++) {
            tick++;
            lag.sample(tick, tick - delay, tick * TICK);
        }
    }

    @Test
    void diskThatBecomesSlowShowsWithinTheWindowWhateverCameBefore() {
        run(100_000, 0);
        run(WriteLag.WINDOW, 61);
        assertThat(lag.typical()).hasSeconds(3);

        run(WriteLag.WINDOW, 0);
        assertThat(lag.typical()).isZero();
    }

    @Test
    void singleShortStallIsNotTypical() {
        lag.sample(1, 0, 0);
        for (int i = 1; i <= 60; i++) {
            lag.sample(1, 0, i * TICK);
        }
        assertThat(lag.current()).hasSeconds(3);
        assertThat(lag.typical()).isZero();
    }

    @Test
    void entryThatIsRemovedNoLongerWaits() {
        lag.sample(9, 5, 0);
        lag.sample(5, 5, TICK);
        assertThat(lag.current()).isZero();
    }
}
