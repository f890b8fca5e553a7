package dev.jangada.api.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ByteScanTest {
    /** Neighbouring values and high bits provoke carries between the bytes of a word. */
    private static final byte[] ALPHABET = {
        0, 1, '\r', '\r' + 1, '"', (byte) 0x8d, ',', '-', 0x7f, (byte) 0x80, (byte) 0xac, (byte) 0xff
    };

    @Test
    void everyRangeGivesWhatALoopGives() {
        Random random = new Random(1);
        for (byte target : ALPHABET) {
            byte[] bytes = new byte[70];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = ALPHABET[random.nextInt(ALPHABET.length)];
            }
            for (int from = 0; from <= bytes.length; from++) {
                for (int to = from; to <= bytes.length; to++) {
                    check(bytes, from, to, target);
                }
            }
        }
    }

    private static void check(byte[] bytes, int from, int to, byte target) {
        int[] found =
                IntStream.range(from, to).filter(at -> bytes[at] == target).toArray();

        assertThat(ByteScan.find(bytes, from, to, target)).isEqualTo(found.length == 0 ? to : found[0]);
        assertThat(ByteScan.find(bytes, from, to, (byte) 0, target, (byte) '"'))
                .isEqualTo(IntStream.range(from, to)
                        .filter(i -> bytes[i] == 0 || bytes[i] == target || bytes[i] == '"')
                        .findFirst()
                        .orElse(to));
        assertThat(ByteScan.count(bytes, from, to, target)).isEqualTo(found.length);
        if (to > from && to - from <= Long.SIZE) {
            assertThat(ByteScan.delimiters(bytes, from, to - from, (byte) ',', (byte) '"'))
                    .isEqualTo(IntStream.range(from, to)
                            .filter(at -> bytes[at] == ',' || bytes[at] == '"' || (bytes[at] & 0xff) <= '\r')
                            .mapToLong(at -> 1L << (at - from))
                            .sum());
        }
    }
}
