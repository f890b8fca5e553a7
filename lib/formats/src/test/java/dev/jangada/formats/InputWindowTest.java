package dev.jangada.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.format.FormatException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests the limit on the size of a record. */
class InputWindowTest {

    @Test
    void aRecordThatIsTooLargeForTheHeapIsNamed() throws IOException {
        byte[] content = ("short\n" + "long".repeat(2_000)).getBytes(UTF_8);
        InputWindow window = InputWindow.ofLines(new ByteArrayRange("f", content, 0, content.length, false));
        window.drop(6);
        int capacity = window.bytes().length;

        window.checkCanGrow(4L * capacity);

        assertThatExceptionOfType(FormatException.class)
                .isThrownBy(() -> window.checkCanGrow(3L * capacity))
                .withMessageContainingAll(
                        "file f", "more than " + capacity + " bytes", "byte offset 6", "heap of 0 MiB");
    }
}
