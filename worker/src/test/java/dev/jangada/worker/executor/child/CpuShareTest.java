package dev.jangada.worker.executor.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CpuShareTest {
    private long elapsed;
    private long cpu;
    private final CpuShare share = new CpuShare(() -> elapsed, () -> cpu);

    private boolean isStarvedAfter(long elapsedMillis, long cpuMillis) {
        elapsed += TimeUnit.MILLISECONDS.toNanos(elapsedMillis);
        cpu += TimeUnit.MILLISECONDS.toNanos(cpuMillis);
        return share.isStarved();
    }

    @Test
    void onlyAWholeWindowWithLittleProcessorTimeCounts() {
        assertThat(isStarvedAfter(2_000, 0)).isFalse();
        assertThat(isStarvedAfter(2_000, 1_000)).isFalse();
        assertThat(isStarvedAfter(4_000, 100)).isTrue();
    }

    @Test
    void ownPauseDoesNotCount() {
        elapsed += TimeUnit.MINUTES.toNanos(1);
        share.restart();

        assertThat(isStarvedAfter(4_000, 2_000)).isFalse();
    }
}
