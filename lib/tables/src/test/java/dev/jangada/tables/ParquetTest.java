package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.formats.ByteArrayRange;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ParquetTest {

    record Row(
            long id,
            String name,
            @Decimal(precision = 20, scale = 2) BigDecimal price,
            long noise) {}

    record Id(long id) {}

    /** Enough for three row groups. */
    private static final int COUNT = 1_100_000;

    private static byte[] file;

    @BeforeAll
    static void writeFile() throws IOException {
        Random random = new Random(1);
        List<String> names = List.of("z", "\uff21", "\ud83d\ude00"); // UTF-8 and UTF-16 sort the last two differently.
        List<Row> rows = new AbstractList<>() {
            @Override
            public Row get(int i) {
                return new Row(i, names.get(i / 500_000), BigDecimal.valueOf(i / 100_000 - 2, 2), random.nextLong());
            }

            @Override
            public int size() {
                return COUNT;
            }
        };
        file = TableFiles.write(Parquet.output(), Row.class, rows);
    }

    /** Counts the bytes that a reader asks for. */
    private static final class CountingRange implements InputRange {

        private final ByteArrayRange range = new ByteArrayRange("in", file, 0, file.length, false);
        private long bytes;

        @Override
        public int read(long position, byte[] buffer, int offset, int length) {
            bytes += length;
            return range.read(position, buffer, offset, length);
        }

        @Override
        public String fileName() {
            return range.fileName();
        }

        @Override
        public long fileLength() {
            return file.length;
        }

        @Override
        public long start() {
            return 0;
        }

        @Override
        public long end() {
            return file.length;
        }

        @Override
        public long firstLineNumber() {
            return 0;
        }

        @Override
        public InputStream openStream(long position) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void eachRowGroupBelongsToOneRange() throws IOException {
        List<Id> ids = TableFiles.read(Parquet.of(Id.class), "in", file, 1_000_003);

        assertThat(ids.equals(LongStream.range(0, COUNT).mapToObj(Id::new).toList()))
                .isTrue();
    }

    @Test
    void onlyTheColumnsOfTheRecordAreRead() throws IOException {
        CountingRange range = new CountingRange();
        TableFiles.read(Parquet.of(Id.class), range);

        assertThat(range.bytes).isLessThan(file.length / 4);
    }

    @Test
    void statisticsSkipRowGroupsWithoutChangingTheResult() throws IOException {
        Parquet<Row> all = Parquet.of(Row.class);
        assertSkips(all.where("id", Where.greaterThan(999_999)), 100_000);
        assertSkips(all.where("id", Where.oneOf(499_999, -1)), 1);
        assertSkips(all.where("name", Where.greaterThan("\uff21")), 100_000);
        assertSkips(all.where("name", Where.startsWith("\ud83d\ude00")), 100_000);
        assertSkips(all.where("name", Where.notEqualTo("z")).where("name", Where.notEqualTo("\uff21")), 100_000);
        assertSkips(all.where("price", Where.lessThan(-0.01)), 100_000);
        assertSkips(all.where("id", Where.atLeast(500_000)).where("id", Where.atMost(500_001)), 2);
    }

    private static void assertSkips(Parquet<Row> format, int expected) throws IOException {
        CountingRange range = new CountingRange();

        assertThat(TableFiles.read(format, range).size()).isEqualTo(expected);
        assertThat(range.bytes).isLessThan(file.length / 2);
    }

    @Test
    void everyTruncationFails() throws IOException {
        byte[] small = TableFiles.write(Parquet.output(), Id.class, List.of(new Id(1)));
        for (int length = 1; length < small.length; length++) {
            byte[] shorter = Arrays.copyOf(small, length);
            assertThatThrownBy(() -> TableFiles.read(Parquet.of(Id.class), "in", shorter))
                    .isInstanceOf(FormatException.class)
                    .hasMessageContaining("file in");
        }
        assertThatThrownBy(() -> Parquet.of(Id.class).select(List.of(new ListedFile("in", 0))))
                .hasMessageContaining("file in is empty");
    }

    @Test
    void columnOfAnotherKindIsRefusedBeforeAnyRow() {
        record Wrong(LocalDate id) {}

        assertThatThrownBy(() -> TableFiles.read(Parquet.of(Wrong.class), "in", file))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("has the type long in column 'id', which cannot be read as LocalDate");
    }
}
