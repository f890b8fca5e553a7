package dev.jangada.worker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecutorSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "2, 2, 3, 384",
        "8, 8, 32, 384",
        "16, 16, 64, 819",
        "64, 64, 256, 1433",
        "16, 64, 256, 1433",
        "128, 64, 256, 716",
        "64, 64, 1024, 2048"
    })
    void defaultHeapGrowsWithTheMemoryPerCore(int slots, int cores, long hostGibibytes, long mebibytesPerSlot) {
        assertThat(ExecutorSettings.defaultMebibytesPerSlot(slots, cores, hostGibibytes << 30))
                .isEqualTo(mebibytesPerSlot);
    }
}
