package dev.jangada.worker.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class MapOutputMemoryTest {

    @Test
    void aQuarterOfMemoryIsReserved() {
        assertThat(MapOutputMemory.leavesPart(50, 100, 25)).isTrue();
        assertThat(MapOutputMemory.leavesPart(50, 100, 26)).isFalse();
        assertThat(MapOutputMemory.leavesPart(20, 100, 0)).isFalse();
    }

    @Test
    void parsesMeminfo() throws IOException {
        assertThat(HostMemory.parse(List.of(
                        "MemTotal:       24682508 kB",
                        "MemFree:        11799752 kB",
                        "MemAvailable:   17103004 kB",
                        "HugePages_Total:       0")))
                .isEqualTo(new HostMemory(24682508L << 10, 17103004L << 10));
    }
}
