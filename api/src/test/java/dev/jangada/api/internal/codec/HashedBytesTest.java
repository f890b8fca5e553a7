package dev.jangada.api.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.text.Utf8;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HashedBytesTest {
    @Test
    void hashDoesNotDependOnTheBytesAroundAKey() {
        byte[] bytes = new byte[40];
        new Random(1).nextBytes(bytes);
        for (int length = 0; length <= bytes.length - 3; length++) {
            Utf8 view = Utf8.wrap(bytes, 3, length);

            assertThat(new HashedBytes(view))
                    .isEqualTo(new HashedBytes(view.copy()))
                    .hasSameHashCodeAs(new HashedBytes(view.copy()));
        }
    }
}
