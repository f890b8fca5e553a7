package dev.jangada.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class BusySlotsTest {
    private final BusySlots slots = new BusySlots(0);

    @Test
    void tasksBetweenTwoSamplesCountWithTheirTime() {
        slots.set(Map.of("w1", 2), 500);
        slots.set(Map.of(), 1_000);

        assertThat(slots.takeMeans(2_000)).isEqualTo(Map.of("w1", 0.5));
        assertThat(slots.takeMeans(4_000)).isEmpty();
    }

    @Test
    void longTaskIsDividedAmongTheSamples() {
        slots.set(Map.of("w1", 1), 1_500);

        assertThat(slots.takeMeans(2_000)).isEqualTo(Map.of("w1", 0.25));
        assertThat(slots.takeMeans(4_000)).isEqualTo(Map.of("w1", 1.0));
    }
}
