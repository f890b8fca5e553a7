package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.sun.management.ThreadMXBean;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.Codec;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/** No file makes a reader hang, allocate without bound, or fail with anything but a message about the file. */
class ReaderFuzzTest {

    private static final String TIME = "2m";
    private static final long MAX_ALLOCATED_BYTES = 400L << 20;

    static Stream<byte[]> csv() throws IOException {
        return Stream.of(TableFiles.write(Csv.output(), Samples.Flat.class, Samples.FLAT));
    }

    static Stream<byte[]> jsonl() throws IOException {
        return samples(Json.output());
    }

    static Stream<byte[]> avro() throws IOException {
        return samples(Avro.output().withCodec(Codec.GZIP).orElseThrow());
    }

    static Stream<byte[]> parquet() throws IOException {
        return samples(Parquet.output());
    }

    private static Stream<byte[]> samples(WriteFormat<Object> output) throws IOException {
        return Stream.of(
                TableFiles.write(output, Samples.Flat.class, Samples.FLAT),
                TableFiles.write(output, Samples.Nested.class, Samples.NESTED));
    }

    @MethodSource
    @FuzzTest(maxDuration = TIME)
    void csv(byte[] file) throws IOException {
        check("f.csv", file);
    }

    @MethodSource
    @FuzzTest(maxDuration = TIME)
    void jsonl(byte[] file) throws IOException {
        check("f.jsonl", file);
    }

    @MethodSource
    @FuzzTest(maxDuration = TIME)
    void avro(byte[] file) throws IOException {
        check("f.avro", file);
    }

    @MethodSource
    @FuzzTest(maxDuration = TIME)
    void parquet(byte[] file) throws IOException {
        check("f.parquet", file);
    }

    @Test
    @Slow
    void mutationsOfOurFiles() throws IOException {
        Map<String, Stream<byte[]>> seeds =
                Map.of("f.csv", csv(), "f.jsonl", jsonl(), "f.avro", avro(), "f.parquet", parquet());
        for (var format : seeds.entrySet()) {
            for (byte[] file : format.getValue().toList()) {
                mutate(format.getKey(), file, Tier.isLongForm() ? 5_000 : 200);
            }
        }
    }

    /** Checks copies of a file in which a few bytes are changed, often to the start of a large number. */
    static void mutate(String name, byte[] original, int rounds) throws IOException {
        Random random = new Random(original.length);
        for (int round = 0; round < rounds; round++) {
            byte[] file = original.clone();
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                int at = random.nextInt(file.length);
                switch (random.nextInt(4)) {
                    case 0 -> file[at] = (byte) random.nextInt();
                    case 1 -> file[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                    case 2 -> Arrays.fill(file, at, Math.min(file.length, at + 1 + random.nextInt(4)), (byte) 0xff);
                    default ->
                        System.arraycopy(new byte[] {-2, -1, -1, -1, 7}, 0, file, at, Math.min(5, file.length - at));
                }
            }
            check(name, file);
        }
    }

    private static void check(String name, byte[] file) throws IOException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<ReadFormat<?>> formats = List.of(
                TableFiles.VIEW,
                AnyTable.of(Samples.Flat.class).rejects("bad").where("id", Where.atLeast(0)),
                AnyTable.of(Samples.Nested.class).rejects("bad"));
        for (ReadFormat<?> format : formats) {
            long before = threads.getCurrentThreadAllocatedBytes();
            try {
                boolean isSplit = format.splitting() != Splitting.NONE
                        && format.canSplit(new ByteArrayRange(name, file, 0, file.length, false));
                TableFiles.read(format, name, file, isSplit ? 1 + file.length / 2 : 1 + file.length);
            } catch (FormatException e) {
                // A survey speaks of the input as a whole.
                assertThat(e.getMessage()).containsAnyOf(name, "no row of the input", "some rows have");
            } catch (BadRecordException e) {
                assertThat(format).isSameAs(TableFiles.VIEW);
            }
            assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                    .as(name)
                    .isLessThan(MAX_ALLOCATED_BYTES);
        }
    }
}
