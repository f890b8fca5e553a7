package dev.jangada.api.internal.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecretMaskTest {
    private static final String TOKEN = "tk-4f9a1c77e2-b0d3";
    private static final SecretMask MASK = SecretMask.of(List.of(TOKEN, "pin7", "été", "AB\nCD", ""));

    @Test
    void valuesAndTheirLongPiecesAreMasked() {
        assertThat(MASK.apply("a " + TOKEN + ", pin7 and été.")).isEqualTo("a ***, *** and ***.");
        assertThat(MASK.apply("tk-4f9a1...7e2-b0d3")).isEqualTo("***...***");
        assertThat(MASK.apply("tk-4f9a pin AB")).isEqualTo("tk-4f9a pin AB");
        assertThat(MASK.apply(PrintableText.ofLine("key AB\nCD"))).isEqualTo("key ***");
    }

    @Test
    void streamIsMaskedWhereverItsWritesAreDivided() throws IOException {
        byte[] text = ("tk-" + TOKEN + " pipin7 été AB\nCD tk-4").getBytes(UTF_8);
        for (int size = 1; size <= text.length; size++) {
            ByteArrayOutputStream written = new ByteArrayOutputStream();
            try (OutputStream masked = MASK.filter(written)) {
                for (int start = 0; start < text.length; start += size) {
                    masked.write(text, start, Math.min(size, text.length - start));
                    masked.flush();
                }
            }
            assertThat(written.toString(UTF_8)).as("writes of %d", size).isEqualTo("tk-*** pi*** *** *** tk-4");
        }
    }

    @Test
    void streamHoldsBackOnlyWhatMayBecomeAValue() throws IOException {
        ByteArrayOutputStream written = new ByteArrayOutputStream();

        MASK.filter(written).write("last words: pin".getBytes(UTF_8));

        assertThat(written.toString(UTF_8)).isEqualTo("last words: ");
    }

    @Test
    void quotationIsMaskedBeforeItIsTruncated() {
        String padding = "x".repeat(95);
        MASK.enter();
        try {
            assertThat(PrintableText.quoted(padding + TOKEN)).isEqualTo("'" + padding + "***'");
        } finally {
            SecretMask.leave();
        }
    }
}
