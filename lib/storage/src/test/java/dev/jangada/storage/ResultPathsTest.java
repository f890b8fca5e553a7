package dev.jangada.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ResultPathsTest {
    @Test
    void onlyItsSecretOpensAPartOfAResult() {
        String secret = ResultPaths.newSecret();
        String output = ResultPaths.output("/warehouse", secret);
        String publicName = output.substring(output.lastIndexOf('/') + 1);

        assertThat(ResultPaths.isPart(output + "/part-r-00000", secret)).isTrue();
        assertThat(ResultPaths.isPart(output + "/part-r-00000", publicName)).isFalse();
        assertThat(ResultPaths.isPart(output + "/../other/part-r-00000", secret))
                .isFalse();
    }
}
