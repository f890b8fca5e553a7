package dev.jangada.engine.collect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyRangesTest {
    private final Random random = new Random(1);

    /** Returns keys that often share their first eight bytes or differ there only by padding. */
    private byte[] key() {
        byte[] key = new byte[random.nextInt(12)];
        for (int i = 0; i < key.length; i++) {
            key[i] = i == 0 || i > 6 ? (byte) (random.nextInt(3) * 0x7f) : 0;
        }
        return key;
    }

    @Test
    void partitionIsTheNumberOfBoundsNotAboveTheKey() {
        for (int count = 0; count < 40; count++) {
            List<byte[]> bounds = Stream.generate(this::key)
                    .limit(count)
                    .sorted(Arrays::compareUnsigned)
                    .toList();
            KeyRanges ranges = KeyRanges.between(bounds);
            for (int i = 0; i < 200; i++) {
                byte[] key = key();
                assertThat(ranges.partition(key, 0, key.length))
                        .isEqualTo(bounds.stream()
                                .filter(bound -> Arrays.compareUnsigned(bound, key) <= 0)
                                .count());
            }
        }
    }
}
