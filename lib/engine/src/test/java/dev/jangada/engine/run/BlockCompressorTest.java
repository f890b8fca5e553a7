package dev.jangada.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.text.ByteSink;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockCompressorTest {
    private static final int RECORDS = 500;
    private static final int DAMAGES = 20_000;

    @TempDir
    private Path work;

    /** Returns keys like those of an inverted index, whose values contain their keys. */
    private static List<String> keys() {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            keys.add("word-" + i / 100 + " /a/directory/with/a/long/name/" + (1_000 + i));
        }
        return keys;
    }

    private RunFile write(RunWriter out, List<String> keys) throws Exception {
        try (out) {
            for (String key : keys) {
                byte[] record = (key + " times " + key.length()).getBytes(StandardCharsets.UTF_8);
                out.append(record, 0, key.length(), record, 0, record.length);
            }
            out.endPartition();
            return out.finish();
        }
    }

    @Test
    void commonPrefixesAreWrittenOnce() throws Exception {
        List<String> keys = keys();
        RunFile packed = write(RunWriter.ofSorted(work.resolve("packed"), 1), keys);
        RunFile plain = write(new RunWriter(work.resolve("plain"), 1), keys);
        assertThat(packed.bytes()).isLessThan(plain.bytes() / 4);
        try (SegmentReader one = SegmentReader.ofPartition(packed, 0);
                SegmentReader other = SegmentReader.ofPartition(plain, 0)) {
            for (String key : keys) {
                assertThat(one.advance() && other.advance()).isTrue();
                assertThat(text(one, one.keyOffset, one.keyLength)).isEqualTo(key);
                assertThat(text(one, one.valueOffset, one.valueLength))
                        .isEqualTo(text(other, other.valueOffset, other.valueLength));
            }
            assertThat(one.advance() || other.advance()).isFalse();
        }
    }

    private static String text(RecordCursor cursor, int from, int length) {
        return new String(cursor.bytes, from, length, StandardCharsets.UTF_8);
    }

    @Test
    void recordsWithShortPrefixesAreNotCompressed() throws Exception {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            keys.add((char) ('A' + i % 50) + "-" + i);
        }
        assertThat(write(RunWriter.ofSorted(work.resolve("a"), 1), keys).bytes())
                .isEqualTo(write(new RunWriter(work.resolve("b"), 1), keys).bytes());
    }

    /** Checksums catch nearly all corruption. The rest may decode to wrong data but must not crash the process. */
    @Test
    void corruptBlocksAreRejectedOrDecompressedWithinBounds() {
        ByteSink block = new ByteSink(1 << 10);
        block.write(new byte[Block.HEADER_BYTES], 0, Block.HEADER_BYTES);
        for (String key : keys()) {
            byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
            Varint.write(block, bytes.length);
            Varint.write(block, bytes.length);
            block.write(bytes, 0, bytes.length);
            block.write(bytes, 0, bytes.length);
        }
        BlockCompressor packer = new BlockCompressor();
        int length = packer.compress(block.bytes(), block.length(), RECORDS) - Block.HEADER_BYTES;
        int raw = block.length() - Block.HEADER_BYTES;
        byte[] good = Arrays.copyOfRange(packer.compressed(), Block.HEADER_BYTES, Block.HEADER_BYTES + length);
        byte[] target = new byte[raw];
        assertThat(BlockCompressor.decompress(good, 0, length, RECORDS, target, raw))
                .isTrue();
        assertThat(target).isEqualTo(Arrays.copyOfRange(block.bytes(), Block.HEADER_BYTES, Block.HEADER_BYTES + raw));
        Random random = new Random(1);
        int refused = 0;
        for (int i = 0; i < DAMAGES; i++) {
            byte[] damaged = good.clone();
            damaged[random.nextInt(length)] = (byte) random.nextInt();
            try {
                refused += BlockCompressor.decompress(damaged, 0, length, RECORDS, target, raw) ? 0 : 1;
            } catch (IndexOutOfBoundsException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }
}
