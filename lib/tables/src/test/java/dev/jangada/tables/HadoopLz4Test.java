package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetRowWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.compressors.lz4.BlockLZ4CompressorOutputStream;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Util;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hadoop writes frames, each with the length of its content and then as many blocks as that needs. */
class HadoopLz4Test {

    private static final String TEXT = "raft and sail ".repeat(100);

    record Note(String text) {}

    /** Returns a file with one value, whose frames claim {@code missing} bytes fewer than their blocks have. */
    private static byte[] file(int frameBytes, int blockBytes, int missing) throws IOException {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        Shape.Struct shape = Shape.Struct.ofArrays(List.of(Shape.Field.of("text", Shape.Scalar.of(Primitive.STRING))));
        try (ParquetRowWriter writer = new ParquetRowWriter(plain, shape, BlockCodec.NONE, Map.of())) {
            writer.write(new Object[] {TEXT});
        }
        byte[] file = plain.toByteArray();
        int footer = 8 + ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(file.length - 8);
        ByteArrayInputStream pages = new ByteArrayInputStream(file, 4, file.length - footer - 4);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(file, 0, 4);
        while (pages.available() > 0) {
            PageHeader header = Util.readPageHeader(pages);
            byte[] frames = frames(pages.readNBytes(header.getCompressed_page_size()), frameBytes, blockBytes, missing);
            header.unsetCrc();
            Util.writePageHeader(header.setCompressed_page_size(frames.length), out);
            out.write(frames);
        }
        int size = out.size() - 4;
        out.write(file, file.length - footer, footer);
        return Footers.edit(
                out.toByteArray(),
                metadata -> metadata.getRow_groups()
                        .get(0)
                        .getColumns()
                        .get(0)
                        .getMeta_data()
                        .setCodec(CompressionCodec.LZ4)
                        .setTotal_compressed_size(size));
    }

    private static byte[] frames(byte[] content, int frameBytes, int blockBytes, int missing) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (int frame = 0; frame < content.length; frame += frameBytes) {
            int end = Math.min(content.length, frame + frameBytes);
            out.writeInt(end - frame - missing);
            for (int at = frame; at < end; at += blockBytes) {
                ByteArrayOutputStream block = new ByteArrayOutputStream();
                try (OutputStream compressor = new BlockLZ4CompressorOutputStream(block)) {
                    compressor.write(content, at, Math.min(blockBytes, end - at));
                }
                out.writeInt(block.size());
                block.writeTo(out);
            }
        }
        return bytes.toByteArray();
    }

    @ParameterizedTest
    @CsvSource({"2000, 2000", "500, 500", "2000, 300", "700, 300"})
    void frameMayHaveSeveralBlocks(int frameBytes, int blockBytes) throws IOException {
        assertThat(TableFiles.read(Parquet.of(Note.class), "f.parquet", file(frameBytes, blockBytes, 0)))
                .containsExactly(new Note(TEXT));
    }

    @Test
    void frameWithAWrongLengthIsRefused() {
        for (int missing : new int[] {-1, 1}) {
            assertThatThrownBy(() -> TableFiles.read(Parquet.of(Note.class), "f.parquet", file(700, 300, missing)))
                    .hasMessageContaining("is not valid Parquet");
        }
    }
}
