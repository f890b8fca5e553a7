package dev.jangada.console.graph;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TextWidthTest {
    private static String fitted(String text, double pixels) {
        return TextWidth.fitted(new GraphText.Line("line", text), pixels);
    }

    @Test
    void widerGlyphsLeaveRoomForFewer() {
        assertThat(fitted("a".repeat(10), 90)).isEqualTo("a".repeat(10));
        assertThat(fitted("N".repeat(10), 90)).isEqualTo("NNNN…NNNN");
        assertThat(fitted("顧".repeat(10), 90)).isEqualTo("顧顧顧…顧顧顧");
        assertThat(fitted("🇧🇷".repeat(10), 90)).isEqualTo("🇧🇷🇧🇷…🇧🇷🇧🇷");
    }

    @Test
    void longestStatusFitsTheSmallestStep() {
        assertThat(fitted("59.9 s · shuffle 999 bytes", 172)).doesNotContain("…");
    }
}
