package dev.jangada.engine.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;

class PrefetcherTest {
    @Test
    void loadsRunTogetherAndAreReturnedInOrder() throws Exception {
        Phaser together = new Phaser(3);
        try (Prefetcher<Integer, Integer> results = new Prefetcher<>(List.of(1, 2, 3), 1, item -> {
            together.arriveAndAwaitAdvance();
            return -item;
        })) {
            assertThat(List.of(results.next(), results.next(), results.next())).containsExactly(-1, -2, -3);
        }
    }

    @Test
    void resultsAfterAFailureAreClosed() throws Exception {
        Phaser together = new Phaser(2);
        CountDownLatch closed = new CountDownLatch(1);
        try (Prefetcher<Integer, Closeable> results = new Prefetcher<>(List.of(1, 2), 1, item -> {
            together.arriveAndAwaitAdvance();
            if (item == 1) {
                throw new IOException("unreadable");
            }
            return closed::countDown;
        })) {
            assertThatThrownBy(results::next).hasMessage("unreadable");
        }
        closed.await();
    }
}
