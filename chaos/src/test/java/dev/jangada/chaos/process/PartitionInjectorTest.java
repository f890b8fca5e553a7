package dev.jangada.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.proxy.Link;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PartitionInjectorTest {
    @Test
    void halfOpenLinkJoinsTwoDifferentMasters() {
        Random random = new Random(1);
        assertThat(Stream.generate(() -> PartitionInjector.halfOpenLink(List.of("m1", "m2", "m3"), "m2", random)
                                .orElseThrow())
                        .limit(100))
                .containsOnly(new Link("m1", "m2"), new Link("m3", "m2"));
        assertThat(PartitionInjector.halfOpenLink(List.of("m1"), "m1", random)).isEmpty();
    }
}
