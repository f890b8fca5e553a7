package dev.jangada.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TextTest {
    /** The low bytes of some of these chars are separators. Two are halves of a surrogate pair. */
    private static final String CHARS = "ab?  \t\n\013\f\r\b\016\u0085\u00a0\u0120\u2009\ud83d\ude20";

    @Test
    void wordsAreTheTextsBetweenWhitespace() {
        Random random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(150), 0, CHARS.length() - round % 2 * 4)
                    .forEach(i -> text.append(CHARS.charAt(i)));

            assertThat(Text.words(text.toString()))
                    .isEqualTo(Arrays.stream(text.toString().split("\\s+"))
                            .filter(word -> !word.isEmpty())
                            .toList());
        }
    }
}
