package dev.jangada.testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Test;

class SearchPathTest {
    @Test
    void buildHidesWhatIsInstalled() {
        assumeTrue(Tier.isBuild(), "only mvn verify restricts the search path");

        assertThat(Tool.onSearchPath("sh")).isPresent();
        assertThat(Tool.onSearchPath("mvn")).isEmpty();
        assertThatThrownBy(Tool.ZSH::require).hasMessageContaining("@Slow");
    }
}
