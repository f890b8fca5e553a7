package dev.jangada.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.plan.ReduceLayout;
import dev.jangada.core.plan.ReduceSizing;
import dev.jangada.core.plan.ShuffleSize;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReduceLayoutTest {

    private static final long MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({"0, 1", "4, 1", "5, 2", "9, 4", "64, 16", "2048, 16", "2049, 20", "1000000, 160"})
    void tasksFollowTheSize(long mebibytes, int tasks) {
        ShuffleSize size = new ShuffleSize(mebibytes * MIB, new TreeMap<>());

        assertThat(ReduceLayout.of(160, new ReduceSizing(16, List.of(), 0, 0), size)
                        .tasks())
                .isEqualTo(tasks);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "512, 1", "513, 2", "55000, 8", "67108864, 16"})
    void expensiveFunctionsGetTheirTasksUnlessTheShuffleIsTiny(long bytes, int tasks) {
        ShuffleSize size = new ShuffleSize(bytes, new TreeMap<>());

        assertThat(ReduceLayout.of(16, new ReduceSizing(16, List.of(), 0, 6), size)
                        .tasks())
                .isEqualTo(tasks);
    }

    @ParameterizedTest
    @CsvSource({"20, 100, 0", "21, 100, 3", "80, 100, 8", "80, 5, 5", "80, 1, 0", "80, 0, 0"})
    void hotPartitionIsSplitIntoAverageTasks(long mebibytes, int probeOutputs, int pieces) {
        ShuffleSize size = new ShuffleSize(160 * MIB, new TreeMap<>(Map.of(3, mebibytes * MIB)));

        assertThat(ReduceLayout.of(16, new ReduceSizing(16, List.of(), probeOutputs, 0), size)
                        .splitTasks())
                .isEqualTo(pieces);
    }

    @Test
    void splittingAddsAtMostOneWave() {
        ShuffleSize size = new ShuffleSize(MIB * MIB, new TreeMap<>(Map.of(3, MIB * MIB / 2, 9, MIB * MIB / 3)));

        assertThat(ReduceLayout.of(1600, new ReduceSizing(16, List.of(), 1600, 0), size)
                        .tasks())
                .isBetween(1610, 1616);
    }

    @Test
    void tasksCoverEachPieceOfEachRangeInOrder() {
        ReduceLayout layout = new ReduceLayout(10, 5, new TreeMap<>(Map.of(0, 2, 1, 3, 3, 2)));

        assertThat(IntStream.range(0, layout.tasks())
                        .mapToObj(layout::slice)
                        .map(slice -> slice.firstPartition() + "+" + slice.partitions() + " " + slice.piece() + "/"
                                + slice.pieces()))
                .containsExactly(
                        "0+2 0/2", "0+2 1/2", "2+2 0/3", "2+2 1/3", "2+2 2/3", "4+2 0/1", "6+2 0/2", "6+2 1/2",
                        "8+2 0/1");
    }
}
