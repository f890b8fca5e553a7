package dev.jangada.scripts.streaming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLinesTest {
    @Test
    void commandIsSplitAtBlanksOutsideQuotes() {
        assertThat(CommandLines.parse("  awk -F'\\t' '{print $1; x}' \"a \\\"b\\\"\" '' $HOME a\\.b")
                        .words())
                .containsExactly("awk", "-F\\t", "{print $1; x}", "a \"b\"", "", "$HOME", "a\\.b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a | b", "a;b", "a && b", "a < f", "a 2>f"})
    void unquotedOperatorNeedsTheShell(String text) {
        assertThat(CommandLines.parse(text).words()).containsExactly("bash", "-o", "pipefail", "-c", text);
    }

    @Test
    void emptyCommandAndOpenQuoteAreRefused() {
        assertThatThrownBy(() -> CommandLines.parse(" ")).hasMessageContaining("is empty");
        assertThatThrownBy(() -> CommandLines.parse("a 'b")).hasMessageContaining("not closed");
    }
}
