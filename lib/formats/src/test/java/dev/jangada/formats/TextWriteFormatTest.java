package dev.jangada.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.type.Type;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests the built-in output formats through the public {@link WriteFormat} interface. */
class TextWriteFormatTest {

    @SuppressWarnings("unchecked") // Only strings are written.
    private static String write(TextWriteFormat format, String... records) throws IOException {
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        try (WriteFormat.Writer<Object> writer = format.open(part, (Type<Object>) (Type<?>) Type.STRING)) {
            for (String record : records) {
                writer.write(record);
            }
        }
        return part.toString(UTF_8);
    }

    @Test
    void linesEndWithLfAndRawRecordsHaveNoSeparator() throws IOException {
        assertThat(write(TextWriteFormat.LINES, "a\tb", "", "c")).isEqualTo("a\tb\n\nc\n");
        assertThat(write(TextWriteFormat.RAW, "a\n", "", "c")).isEqualTo("a\nc");
    }

    @Test
    void aLineBreakInALineIsRejected() {
        assertThatExceptionOfType(FormatException.class)
                .isThrownBy(() -> write(TextWriteFormat.LINES, "a\nb"))
                .withMessageContaining("'a\\nb' has a line break");
    }
}
