package dev.jangada.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import org.junit.jupiter.api.Test;

class PrintableStreamTest {

    @Test
    void printlnEscapesControlCharacters() {
        TestTerminal terminal = new TestTerminal();
        terminal.console().printMessage("the map function failed: not a number: '12\r'");
        terminal.console().out().println("two\nlines \u001b[2J");
        new IllegalStateException("a\u0007").printStackTrace(terminal.console().err());
        assertThat(terminal.err())
                .startsWith("jangada: the map function failed: not a number: '12\\r'\n")
                .contains("IllegalStateException: a\\u0007");
        assertThat(terminal.out()).isEqualTo("two\nlines \\u001b[2J\n");
    }

    @Test
    void progressMayClearItsLine() {
        TestTerminal terminal = new TestTerminal();
        terminal.console().err().print("\r\u001b[K50 %");
        assertThat(terminal.err()).isEqualTo("\r\u001b[K50 %");
    }
}
