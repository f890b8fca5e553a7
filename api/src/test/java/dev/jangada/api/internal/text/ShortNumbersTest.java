package dev.jangada.api.internal.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ShortNumbersTest {
    private static final Pattern WHOLE = Pattern.compile("[0-9]{1,16}");
    private static final Pattern DECIMAL = Pattern.compile("[0-9]+\\.?[0-9]{0,7}|\\.[0-9]{1,7}");

    @Test
    void acceptsExactlyTheShortNumbersAndAgreesWithTheJdk() {
        Random random = new Random(1);
        for (int round = 0; round < 100_000; round++) {
            byte[] bytes = new byte[20];
            for (int i = 0; i < bytes.length; i++) {
                int kind = random.nextInt(10);
                bytes[i] = (byte) (kind == 0 ? random.nextInt(256) : kind == 1 ? '.' : '0' + random.nextInt(10));
            }
            int length = random.nextInt(18);
            int offset = random.nextInt(bytes.length - length + 1);
            String text = new String(bytes, offset, length, ISO_8859_1);

            assertThat(ShortNumbers.whole(bytes, offset, length))
                    .as("%s", text)
                    .isEqualTo(WHOLE.matcher(text).matches() ? Long.parseLong(text) : -1);
            assertThat(ShortNumbers.decimal(bytes, offset, length))
                    .as("%s", text)
                    .isEqualTo(length <= 16 && DECIMAL.matcher(text).matches() ? new BigDecimal(text) : null);
        }
    }
}
