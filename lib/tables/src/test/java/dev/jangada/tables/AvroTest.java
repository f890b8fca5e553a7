package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.FormatException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.junit.jupiter.api.Test;

class AvroTest {

    record Row(long id) {}

    private static final Avro<Row> ROWS = Avro.of(Row.class);
    private static final int COUNT = 40;

    /** The offsets at which a file is a complete, shorter one. */
    private final Set<Integer> blockEnds = new HashSet<>();

    /**
     * Writes blocks of three records with the Avro library. The field {@code other} is a union that the record skips.
     */
    private byte[] libraryFile() throws IOException {
        Schema schema = new Schema.Parser().parse("""
                {"type": "record", "name": "R", "fields": [
                  {"name": "other", "type": ["null", "long", "string"]}, {"name": "id", "type": "int"}]}""");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (DataFileWriter<GenericData.Record> writer = new DataFileWriter<>(new GenericDatumWriter<>())) {
            writer.create(schema, file);
            for (int id = 0; id < COUNT; id++) {
                if (id % 3 == 0) {
                    blockEnds.add((int) writer.sync());
                }
                GenericData.Record record = new GenericData.Record(schema);
                record.put("other", id % 2 == 0 ? (Object) "text" : (Object) 7L);
                record.put("id", id);
                writer.append(record);
            }
        }
        return file.toByteArray();
    }

    private static List<Row> rows() {
        return LongStream.range(0, COUNT).mapToObj(Row::new).toList();
    }

    @Test
    void everySplitSizeGivesTheSameRecords() throws IOException {
        byte[] file = libraryFile();
        for (int size = 1; size <= file.length; size++) {
            assertThat(TableFiles.read(ROWS, "in", file, size))
                    .as("ranges of %d", size)
                    .isEqualTo(rows());
        }
    }

    @Test
    void everyTruncationInsideABlockFails() throws IOException {
        byte[] file = libraryFile();
        for (int length = 1; length < file.length; length++) {
            byte[] shorter = Arrays.copyOf(file, length);
            if (!blockEnds.contains(length)) {
                assertThatThrownBy(() -> TableFiles.read(ROWS, "in", shorter, 97))
                        .isInstanceOf(FormatException.class)
                        .hasMessageContaining("file in");
            }
        }
    }

    @Test
    void emptyBlockDoesNotEndTheFile() throws IOException {
        byte[] file = libraryFile();
        int header = Collections.min(blockEnds);
        ByteArrayOutputStream longer = new ByteArrayOutputStream();
        longer.write(file, 0, header);
        longer.write(new byte[2]);
        longer.write(file, header - 16, file.length - header + 16);

        assertThat(TableFiles.read(ROWS, "in", longer.toByteArray())).isEqualTo(rows());
    }

    @Test
    void unionOfSeveralTypesIsARecordOfMembers() throws IOException {
        assertThat(TableFiles.cat("in", libraryFile()))
                .startsWith(
                        "{\"other\":{\"member0\":null,\"member1\":\"text\"},\"id\":0}",
                        "{\"other\":{\"member0\":7,\"member1\":null},\"id\":1}");
    }

    @Test
    void checksumRevealsAChangedByte() throws IOException {
        byte[] file = TableFiles.write(Avro.output(), Row.class, rows());
        file[file.length - 30] ^= 2;

        assertThatThrownBy(() -> TableFiles.read(ROWS, "in", file)).isInstanceOf(FormatException.class);
    }
}
