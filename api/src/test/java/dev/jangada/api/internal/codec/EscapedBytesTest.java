package dev.jangada.api.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.text.ByteSink;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class EscapedBytesTest {
    @Test
    void everyPatternOfZerosIsEscapedAfterTheStartOnly() {
        for (int pattern = 1; pattern < 1 << 12; pattern++) {
            String plain = Integer.toBinaryString(pattern).substring(1).replace('0', '\0');
            ByteSink out = new ByteSink(0);
            out.writeAscii("\0" + plain);

            EscapedBytes.escape(out, 1);

            assertThat(new String(out.bytes(), 0, out.length(), StandardCharsets.US_ASCII))
                    .isEqualTo("\0" + plain.replace("\0", "\0\1") + "\0\0");
            assertThat(EscapedBytes.end(out.bytes(), 1, out.length())).isEqualTo(out.length());
            assertThat(EscapedBytes.unescape(out.bytes(), 1, out.length()))
                    .isEqualTo(plain.getBytes(StandardCharsets.US_ASCII));
        }
    }
}
