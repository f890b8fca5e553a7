package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.LocalDate;
import java.util.List;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.Util;
import org.junit.jupiter.api.Test;

class OldDatesTest {

    record Day(LocalDate day) {}

    /** Reads a Parquet file whose footer has the key with which Hive names its calendar. */
    private static List<Day> read(Day day, boolean isProleptic) throws IOException {
        byte[] file = TableFiles.write(Parquet.output(), Day.class, List.of(day));
        int length = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(file.length - 8);
        int start = file.length - 8 - length;
        FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(file, start, length));
        footer.addToKey_value_metadata(new KeyValue("writer.date.proleptic").setValue("" + isProleptic));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(file, 0, start);
        Util.writeFileMetaData(footer, out);
        out.write(ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(out.size() - start)
                .array());
        out.write(file, file.length - 4, 4);
        return TableFiles.read(Parquet.of(Day.class), "f.parquet", out.toByteArray());
    }

    @Test
    void julianDatesOfHiveAreRefused() throws IOException {
        Day old = new Day(LocalDate.ofEpochDay(-719_164));
        Day gregorian = new Day(LocalDate.of(1582, 10, 15));

        assertThatThrownBy(() -> read(old, false)).hasMessageContaining("Julian calendar");
        assertThat(read(old, true)).containsExactly(old);
        assertThat(read(gregorian, false)).containsExactly(gregorian);
    }
}
