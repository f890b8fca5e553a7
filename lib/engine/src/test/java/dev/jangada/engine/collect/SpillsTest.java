package dev.jangada.engine.collect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpillsTest {

    /** The merge width is 64. */
    @ParameterizedTest
    @CsvSource({"1,0,1", "64,0,64", "65,2,64", "80,17,64", "127,64,64", "128,66,64", "4096,4096,64", "5000,5000,79"})
    void aPassMergesAsFewRunsAsItMust(int runs, int rewritten, int after) {
        int passed = 0;
        int written = 0;
        for (int left = runs; left > 0; passed++) {
            int count = Spills.nextMerge(passed, left);
            written += count > 1 ? count : 0;
            left -= count;
        }
        assertThat(passed).isEqualTo(after);
        assertThat(written).isEqualTo(rewritten);
    }
}
