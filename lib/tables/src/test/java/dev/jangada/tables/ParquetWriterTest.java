package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.Util;
import org.junit.jupiter.api.Test;

class ParquetWriterTest {

    private static FileMetaData footer(byte[] file) throws IOException {
        int size = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(file.length - 8);
        return Util.readFileMetaData(new ByteArrayInputStream(file, file.length - 8 - size, size));
    }

    @SuppressWarnings("unchecked")
    private static WriteFormat.Writer<Object> open(ByteArrayOutputStream file, Class<?> type) throws IOException {
        return Parquet.output().open(file, (Type<Object>) Type.of(type));
    }

    @Test
    void dictionaryIsKeptOnlyWhileItPays() throws IOException {
        record Sale(String few, long unique, String growing, Optional<Integer> missing) {}
        List<Sale> sales = IntStream.range(0, 100_000)
                .mapToObj(i -> new Sale("shop" + i % 100, i, "x".repeat(60) + i / 4, Optional.empty()))
                .toList();
        byte[] file = TableFiles.write(Parquet.output(), Sale.class, sales);

        List<ColumnChunk> chunks = footer(file).getRow_groups().get(0).getColumns();
        assertThat(chunks.stream().map(chunk -> chunk.getMeta_data().getEncodings()))
                .containsExactly(
                        List.of(Encoding.PLAIN_DICTIONARY, Encoding.RLE),
                        List.of(Encoding.PLAIN, Encoding.RLE),
                        List.of(Encoding.PLAIN, Encoding.PLAIN_DICTIONARY, Encoding.RLE),
                        List.of(Encoding.PLAIN, Encoding.RLE));
        assertThat(chunks.get(3).getMeta_data().getTotal_uncompressed_size()).isLessThan(200);
        assertThat(TableFiles.read(Parquet.of(Sale.class), "in", file).equals(sales))
                .isTrue();
    }

    @Test
    void valuesAreCopiedWhenTheyArrive() throws IOException {
        record Reused(Utf8 text, byte[] bytes, List<Integer> numbers) {}
        byte[] buffer = {'a'};
        List<Integer> numbers = new ArrayList<>(List.of(1));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (WriteFormat.Writer<Object> out = open(file, Reused.class)) {
            out.write(new Reused(Utf8.wrap(buffer), buffer, numbers));
            buffer[0] = 'b';
            numbers.clear();
        }

        assertThat(TableFiles.cat("in", file.toByteArray()))
                .containsExactly("{\"text\":\"a\",\"bytes\":\"YQ==\",\"numbers\":[1]}");
    }

    @Test
    void rowGroupIsWrittenWhenItHolds32MiB() throws IOException {
        record Blob(byte[] bytes) {}
        Random random = new Random(1);
        byte[] bytes = new byte[50_000];
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (WriteFormat.Writer<Object> out = open(file, Blob.class)) {
            for (int row = 1; row <= 800; row++) {
                random.nextBytes(bytes);
                out.write(new Blob(bytes));
                assertThat(row * bytes.length - file.size()).isLessThan(33 << 20);
            }
        }

        assertThat(footer(file.toByteArray()).getRow_groups()).hasSize(2);
    }

    /** A full page of booleans is the smallest that can be compressed before the file ends. */
    @Test
    void onlyATinyFileIsNotCompressed() throws IOException {
        record Flag(boolean isSet) {}
        for (int rows : List.of(10, 19_999, 20_000, 20_001)) {
            List<Flag> flags = Collections.nCopies(rows, new Flag(true));
            byte[] file = TableFiles.write(Parquet.output(), Flag.class, flags);

            ColumnChunk chunk = footer(file).getRow_groups().get(0).getColumns().get(0);
            assertThat(chunk.getMeta_data().getCodec().name()).isEqualTo(rows == 10 ? "UNCOMPRESSED" : "ZSTD");
            assertThat(TableFiles.read(Parquet.of(Flag.class), "in", file)).isEqualTo(flags);
        }
    }

    @Test
    void valuesThatHaveNoEntryAreRefused() {
        record Nothing() {}
        record Outer(long id, Optional<Nothing> inner) {}

        assertThatThrownBy(() -> TableFiles.write(Parquet.output(), Outer.class, List.of()))
                .hasMessageContaining("component");
    }
}
