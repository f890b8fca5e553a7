package dev.jangada.engine.collect;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.jangada.testsupport.Slow;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

class SortBufferTest {
    private static final int BUDGET = 64 << 20;
    private static final int PARTITIONS = 4;
    private static final int SMALL = 12;
    private static final int LARGE = 1000;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final SortBuffer buffer = new SortBuffer();

    /** Outgrown arrays count too, because they occupy the heap until they are collected. */
    @Test
    void takesLittleMoreThanItsBudgetWhileItGrows() {
        assertThat(allocatedByFilling(SMALL)).isLessThan(BUDGET * 5L / 4);
    }

    @Test
    void isFilledAgainWithoutMoreMemory() {
        allocatedByFilling(SMALL);
        assertThat(allocatedByFilling(SMALL)).isLessThan(BUDGET / 64);
    }

    @Test
    @Slow
    void staysWithinItsBudgetWhenRecordSizesChange() {
        for (int pairBytes : new int[] {SMALL, LARGE, SMALL, LARGE}) {
            allocatedByFilling(pairBytes);
            assertThat(buffer.retainedBytes()).isLessThan(BUDGET * 5L / 4);
        }
    }

    private long allocatedByFilling(int pairBytes) {
        byte[] pair = new byte[pairBytes];
        long before = threads.getCurrentThreadAllocatedBytes();
        buffer.reset(PARTITIONS, BUDGET);
        for (int i = 0; buffer.hasRoom(pair.length, 0); i++) {
            pair[i & 7] = (byte) (pair[i & 7] + 37);
            buffer.add(i & (PARTITIONS - 1), pair, 0, pair.length, pair, 0, 0);
        }
        buffer.sort();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
