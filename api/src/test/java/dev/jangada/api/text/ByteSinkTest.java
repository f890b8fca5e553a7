package dev.jangada.api.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ByteSinkTest {

    @Test
    void writesStringsOfAnyLengthAndScriptAsTheJdkDoes() {
        Random random = new Random(7);
        ByteSink sink = new ByteSink(1);
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        for (int i = 0; i < 20_000; i++) {
            String text = text(random);
            sink.writeUtf8(text);
            expected.writeBytes(text.getBytes(StandardCharsets.UTF_8));
            if (i % 50 == 0) {
                assertThat(sink.bytes()).startsWith(expected.toByteArray());
                assertThat(sink.length()).isEqualTo(expected.size());
                sink.clear();
                expected.reset();
            }
        }
    }

    /** The JDK would write a question mark for each, so different words would be counted as the same word. */
    @Test
    void rejectsUnpairedSurrogates() {
        ByteSink sink = new ByteSink(1);

        for (String text : List.of("\ud83d", "smile \ud83d", "\ude00 smile", "a\ud83d\ud83d\ude00")) {
            assertThatThrownBy(() -> sink.writeUtf8(text))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("unpaired surrogate (\\ud");
            assertThatThrownBy(() -> Utf8.of(text)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(sink.length()).isZero();

        sink.writeUtf8("\ud83d\ude00");
        assertThat(sink.length()).isEqualTo(4);
    }

    /** Returns ASCII text, sometimes with one other character. */
    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        int length = random.nextInt(random.nextBoolean() ? 10 : 40);
        for (int i = 0; i < length; i++) {
            text.append((char) random.nextInt(128));
        }
        if (length > 0 && random.nextInt(4) == 0) {
            int bits = 8 + random.nextInt(9);
            char any = (char) random.nextInt(1 << bits);
            text.setCharAt(random.nextInt(length), Character.isSurrogate(any) ? 'ä' : any);
        }
        return text.toString();
    }

    @Test
    void longStringsKeepQuestionMarksAndRefuseUnpairedSurrogates() {
        String text = "https://example.org/?q=\ud83d\ude00";
        ByteSink out = new ByteSink(0);
        out.writeUtf8(text);

        assertThat(Utf8.wrap(out.bytes(), 0, out.length())).hasToString(text);
        assertThatThrownBy(() -> out.writeUtf8("x".repeat(40) + "\ud83d")).hasMessageContaining("at index 40");
    }
}
