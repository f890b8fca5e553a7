package dev.jangada.api.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrintableTextTest {

    @Test
    void escapesControlCharacters() {
        assertThat(PrintableText.ofLine("a\u001b[2J b\r\n\tc\u0000\u007f\u009b\u202eé€"))
                .isEqualTo("a\\u001b[2J b\\r\\n\\tc\\u0000\\u007f\\u009b\\u202eé€");
    }

    @Test
    void ofLinesKeepsLineBreaks() {
        assertThat(PrintableText.ofLines("one\r\n\ttwo\rthree\u001b\n")).isEqualTo("one\r\n\ttwo\\rthree\\u001b\n");
        String harmless = "nothing to show";
        assertThat(PrintableText.ofLines(harmless)).isSameAs(harmless);
    }
}
