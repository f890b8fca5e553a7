package dev.jangada.core.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StatesPageTest {
    private static final Path PAGE = Path.of("../../docs/internals/states.md");

    @Test
    void pageIsUpToDate() throws IOException {
        if (Boolean.getBoolean("states.update")) {
            Files.writeString(PAGE, StatesPage.markdown());
        }
        assertThat(Files.exists(PAGE) ? Files.readString(PAGE) : "")
                .as("docs/internals/states.md is out of date; regenerate it with"
                        + " tests/run StatesPageTest -Dstates.update=true")
                .isEqualTo(StatesPage.markdown());
    }

    @Test
    void finalStatesHaveNoOutgoingTransitions() {
        for (Transitions<?> table : Transitions.all()) {
            for (DocumentedState state : table.states()) {
                boolean left =
                        table.edges().stream().anyMatch(edge -> edge.from().equals(state));
                assertThat(state.isEnded()).as("%s %s", table.entity(), state).isEqualTo(!left);
            }
        }
    }
}
