package dev.jangada.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class Utf8SetTest {

    @Test
    void agreesWithAHashSet() {
        Random random = new Random(11);
        Utf8Set texts = new Utf8Set();
        for (int round = 0; round < 20; round++) {
            Set<String> expected = new HashSet<>();
            for (int i = 0; i < 5000; i++) {
                String text = "ab".repeat(random.nextInt(12)) + random.nextInt(3000);
                assertThat(texts.contains(Utf8.of(text))).isEqualTo(expected.contains(text));
                assertThat(texts.add(Utf8.of("-" + text + "-").slice(1, 1 + text.length())))
                        .isEqualTo(expected.add(text));
            }
            assertThat(texts.size()).isEqualTo(expected.size());
            texts.clear();
            assertThat(texts.size()).isZero();
        }
    }

    @Test
    void copiesTheBytesOfAView() {
        Utf8Set texts = new Utf8Set();
        int added = 0;
        for (Utf8 word : Utf8.of("a bb a  bb a ccc").words()) {
            added += texts.add(word) ? 1 : 0;
        }
        assertThat(added).isEqualTo(3);
        assertThat(texts.contains(Utf8.of("bb"))).isTrue();
        assertThat(texts.contains(Utf8.of(""))).isFalse();
        assertThat(texts.add(Utf8.of(""))).isTrue();
        assertThat(texts.add(Utf8.of(""))).isFalse();
    }
}
