package dev.jangada.api.type;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.testsupport.Slow;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks for random record classes that encodings preserve order, and that encodings and text lines round-trip. */
@Slow
class RecordTypeSimTest {
    private static final long SEED = 20261222;
    private static final int CLASSES = 60;
    private static final int PAIRS = 200;

    @TempDir
    private Path directory;

    @SuppressWarnings("unchecked")
    private static RecordType<Record> type(Class<? extends Record> record) {
        return (RecordType<Record>) Type.record(record);
    }

    private static byte[] encoded(RecordType<Record> type, Object record) {
        ByteSink sink = new ByteSink(16);
        type.encode((Record) record, sink);
        return Arrays.copyOf(sink.bytes(), sink.length());
    }

    @Test
    void randomRecordsKeepTheirOrderAndRoundTrip() throws Exception {
        System.out.println("RecordTypeSimTest seed " + SEED);
        Random random = new Random(SEED);
        List<Class<? extends Record>> classes = RandomRecords.compile(CLASSES, random, directory);
        RandomValues values = new RandomValues(random);
        int lines = 0;
        for (Class<? extends Record> each : classes) {
            RecordType<Record> type = type(each);
            if (random.nextBoolean()) {
                warmUp(type, values.any(each));
            }
            for (int i = 0; i < PAIRS; i++) {
                Object a = values.any(each);
                Object b = values.like(each, Optional.of(a));
                assertOrder(type, each, a, b);
                lines += assertRoundTrips(type, each, a) ? 1 : 0;
                damage(type, encoded(type, a), random);
            }
        }
        assertThat(lines).as("records that text can show").isGreaterThan(CLASSES * PAIRS / 10);
    }

    /** Encodes enough records to switch the class to its generated code. */
    private static void warmUp(RecordType<Record> type, Object value) {
        for (int i = 0; i < 2_000; i++) {
            encoded(type, value);
        }
    }

    private static void assertOrder(RecordType<Record> type, Class<?> record, Object a, Object b) {
        byte[] first = Encoding.encode(type.asKey(), (Record) a).toByteArray();
        byte[] second = Encoding.encode(type.asKey(), (Record) b).toByteArray();
        assertThat(Integer.signum(Arrays.compareUnsigned(first, second)))
                .as("%s: %s and %s", type.name(), a, b)
                .isEqualTo(Integer.signum(RandomValues.compare(record, a, b)));
    }

    /** Checks the round trips, and returns whether the record also has an unambiguous text form. */
    private static boolean assertRoundTrips(RecordType<Record> type, Class<?> record, Object value) {
        byte[] encoded = encoded(type, value);
        Object decoded = type.decoder().decode(encoded, 0, encoded.length);
        assertThat(RandomValues.compare(record, decoded, value))
                .as("%s: %s from %s", type.name(), decoded, value)
                .isZero();
        try {
            EngineAccess.checkText(type, true);
        } catch (JobDefinitionException e) {
            assertThat(e).hasMessageContaining("has no text form: its component c");
            return false;
        }
        ByteSink line = new ByteSink(16);
        int columns = EngineAccess.renderColumns(
                Objects.requireNonNull(EngineAccess.codecOf(type)), encoded, 0, encoded.length, line);
        String text = new String(line.bytes(), 0, line.length(), StandardCharsets.ISO_8859_1);
        if (columns != text.chars().filter(c -> c == '\t').count() + 1 || text.endsWith("\r")) {
            return false; // The engine rejects the first case, and a final CR is read as a line ending.
        }
        Object read = type.parse(Utf8.wrap(line.bytes(), 0, line.length()));
        assertThat(RandomValues.compare(record, read, value))
                .as("%s: %s from the line %s", type.name(), read, text)
                .isZero();
        return true;
    }

    /** Checks that corrupt bytes either decode to some record or are rejected with a known message. */
    private static void damage(RecordType<Record> type, byte[] encoded, Random random) {
        byte[] damaged = Arrays.copyOf(encoded, random.nextInt(encoded.length + 2));
        if (damaged.length > 0) {
            damaged[random.nextInt(damaged.length)] = (byte) (random.nextInt(4) - 1);
        }
        try {
            type.decoder().decode(damaged, 0, damaged.length);
            type.render(damaged, 0, damaged.length, new ByteSink(16));
        } catch (IllegalArgumentException e) {
            assertThat(e)
                    .message()
                    .containsPattern(
                            "is truncated|are not the encoding|range of an int|has no constant|range of an Instant");
        }
    }
}
