package dev.jangada.engine.collect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlabsTest {
    /** The second record does not fit after the first, and the third needs its own array. */
    private static final int[] SIZES = {3_000_000, 2_000_000, Slabs.SLAB_BYTES + 1, 5, Slabs.SLAB_BYTES, 7};

    private static List<Integer> fill(Slabs slabs, int[] sizes) {
        List<Integer> addresses = new ArrayList<>();
        for (int i = 0; i < sizes.length; i++) {
            int address = slabs.allocate(sizes[i]);
            int from = Slabs.offset(address);
            Arrays.fill(slabs.array(address), from, from + sizes[i], (byte) (i + 1));
            addresses.add(address);
        }
        return addresses;
    }

    private static void check(Slabs slabs, int[] sizes, List<Integer> addresses) {
        for (int i = 0; i < sizes.length; i++) {
            int from = Slabs.offset(addresses.get(i));
            byte[] expected = new byte[sizes[i]];
            Arrays.fill(expected, (byte) (i + 1));
            byte[] there = Arrays.copyOfRange(slabs.array(addresses.get(i)), from, from + sizes[i]);
            assertThat(Arrays.equals(there, expected)).as("record %d", i).isTrue();
        }
    }

    @Test
    void recordsOfAllSizesKeepTheirBytes() {
        Slabs slabs = new Slabs();
        check(slabs, SIZES, fill(slabs, SIZES));
        slabs.clear();
        assertThat(slabs.used()).isZero();
        int[] largeFirst = {Slabs.SLAB_BYTES + 1, 1, 9_000_000, 1};
        check(slabs, largeFirst, fill(slabs, largeFirst));
    }

    @Test
    void onlyStandardSlabsAreRetained() {
        Slabs slabs = new Slabs();
        fill(slabs, SIZES);
        assertThat(slabs.used()).isGreaterThan(3L * Slabs.SLAB_BYTES);
        slabs.clear();
        assertThat(slabs.retainedBytes()).isEqualTo(SIZES[0] + 4L * Slabs.SLAB_BYTES);
        slabs.shrink();
        assertThat(slabs.retainedBytes()).isZero();
    }
}
