package dev.jangada.master.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapCheckTest {
    @Test
    void heapBelowTheStateQuotaIsRefused() {
        assertThat(HeapCheck.problem(HeapCheck.MIN_HEAP_BYTES)).isEmpty();
        assertThat(HeapCheck.problem(HeapCheck.MIN_HEAP_BYTES - 1).orElseThrow())
                .contains("191 MiB")
                .contains("JANGADA_JAVA_OPTS=-Xmx256m");
    }

    @Test
    void exhaustionIsFoundBehindOtherErrors() {
        assertThat(HeapCheck.isExhausted(new IllegalStateException(new OutOfMemoryError())))
                .isTrue();
        assertThat(HeapCheck.isExhausted(new IllegalStateException())).isFalse();
        assertThat(HeapCheck.isExhausted(null)).isFalse();
    }
}
