package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.apache.parquet.format.ColumnOrder;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.IEEE754TotalOrder;
import org.apache.parquet.format.Statistics;
import org.junit.jupiter.api.Test;

/** A row group is skipped only by bounds that have a meaning. False bounds show whether it was. */
class ParquetBoundsTest {

    private static final Consumer<FileMetaData> ORDERED = footer -> {};

    record Count(int x) {}

    record Word(String x) {}

    private static boolean isFound(Record row, Object x, Statistics statistics, Consumer<FileMetaData> change)
            throws IOException {
        byte[] file = Footers.edit(TableFiles.write(Parquet.output(), row.getClass(), List.of(row)), footer -> {
            footer.getRow_groups().get(0).getColumns().get(0).getMeta_data().setStatistics(statistics);
            change.accept(footer);
        });
        return !TableFiles.read(Parquet.of(row.getClass()).where("x", Where.equalTo(x)), "f.parquet", file)
                .isEmpty();
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(value)
                .array();
    }

    private static Statistics bounds(byte[] min, byte[] max) {
        return new Statistics().setMin_value(min).setMax_value(max);
    }

    @Test
    void boundsNeedTheOrderOfTheirType() throws IOException {
        Statistics others = bounds(number(5), number(6));
        List<ColumnOrder> floating = List.of(ColumnOrder.IEEE_754_TOTAL_ORDER(new IEEE754TotalOrder()));

        assertThat(isFound(new Count(1), 1, others, ORDERED)).isFalse();
        assertThat(isFound(new Count(1), 1, others, FileMetaData::unsetColumn_orders))
                .isTrue();
        assertThat(isFound(new Count(1), 1, others, footer -> footer.setColumn_orders(floating)))
                .isTrue();
        assertThat(isFound(new Count(1), 1, bounds(new byte[8], new byte[8]), ORDERED))
                .isTrue();
    }

    @Test
    void oldBoundsHoldOnlyForSignedNumbers() throws IOException {
        Statistics old = new Statistics().setMin(number(5)).setMax(number(6));

        assertThat(isFound(new Count(1), 1, old, FileMetaData::unsetColumn_orders))
                .isFalse();
        assertThat(isFound(new Word("a"), "a", old, ORDERED)).isTrue();
    }

    @Test
    void boundMayBeCutInsideACharacter() throws IOException {
        Statistics cut = bounds(Arrays.copyOf("aé".getBytes(UTF_8), 2), "b".getBytes(UTF_8));

        assertThat(isFound(new Word("aé"), "aé", cut, ORDERED)).isTrue();
    }
}
