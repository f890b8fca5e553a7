package dev.jangada.testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestSelectionTest {
    @ParameterizedTest
    @CsvSource({
        "FooTest, none, build long any",
        "FooSimTest, none, build long any",
        "FooSmokeIT, none, build long any",
        "FooTest, slow, short long any",
        "FooIT, none, short long any",
        "FooTest, long, long any",
        "FooIT, long, long any"
    })
    void nameAndTagDecideWhichRunsHaveATest(String name, String tag, String runs) {
        assertThat(Stream.of("build", "short", "long", "any")
                        .filter(tier -> new TestSelection(tier, "").includes("dev.jangada.sql." + name, Set.of(tag))))
                .containsExactly(runs.split(" "));
    }

    @Test
    void suiteHasOnlyTheTestsOfItsPackages() {
        TestSelection selection = new TestSelection("short", "raft,sql");

        assertThat(selection.includes("dev.jangada.master.ratis.FooIT", Set.of()))
                .isTrue();
        assertThat(selection.includes("dev.jangada.integration.sql.FooIT", Set.of()))
                .isTrue();
        assertThat(selection.includes("dev.jangada.integration.python.FooIT", Set.of()))
                .isFalse();
    }

    @Test
    void misspelledSelectionIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TestSelection("short", "rafts"))
                .withMessageContaining("raft,");
        assertThatIllegalArgumentException().isThrownBy(() -> new TestSelection("night", ""));
    }
}
