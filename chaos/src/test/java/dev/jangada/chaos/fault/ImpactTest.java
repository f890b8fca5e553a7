package dev.jangada.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ImpactTest {
    private static boolean allowsProgress(Impact impact) {
        return impact.allowsProgress(List.of("m1", "m2", "m3"), List.of("w1", "w2"));
    }

    @Test
    void progressNeedsAMajorityOfMastersAndOneWorker() {
        assertThat(allowsProgress(Impact.on(List.of("m1", "w1")))).isTrue();
        assertThat(allowsProgress(Impact.on("w1").alsoTouching(List.of("w2")))).isTrue();
        assertThat(allowsProgress(Impact.on(List.of("m1", "m2")))).isFalse();
        assertThat(allowsProgress(Impact.on(List.of("w1", "w2")))).isFalse();
        assertThat(allowsProgress(Impact.slowing(List.of("m1")))).isFalse();
    }
}
