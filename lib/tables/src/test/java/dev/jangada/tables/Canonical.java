package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.detect.DetectedFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.TableReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Blob;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.GenericRecord;
import org.jspecify.annotations.Nullable;

/** Converts the values of our readers, of DuckDB and of the Avro library into a form in which equal data is equal. */
final class Canonical {

    private Canonical() {}

    /** Reads all columns of a file with our readers. */
    static List<Object> ours(Path file) throws IOException, SQLException {
        byte[] content = Files.readAllBytes(file);
        InputRange range = new ByteArrayRange(file.toString(), content, 0, content.length, false);
        FileFormat format = new DetectedFormat(CsvDialect.DEFAULT);
        Scan scan = new Scan(range, format.describe(range), Map.of(), Scan.Options.DEFAULT);
        List<Object> rows = new ArrayList<>();
        try (TableReader<Object> reader =
                new TableReader<>(scan, format.open(scan), TableReader.Mode.ALL, TableReader::goodRecord)) {
            while (reader.next()) {
                rows.add(of(reader.record()));
            }
        }
        return rows;
    }

    static List<Object> query(java.sql.Connection duck, String sql) throws SQLException {
        List<Object> rows = new ArrayList<>();
        try (java.sql.Statement statement = duck.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            while (result.next()) {
                Object[] row = new Object[result.getMetaData().getColumnCount()];
                for (int i = 0; i < row.length; i++) {
                    row[i] = result.getObject(i + 1) instanceof Timestamp
                            ? result.getObject(i + 1, LocalDateTime.class)
                            : result.getObject(i + 1);
                }
                rows.add(of(row));
            }
        }
        return rows;
    }

    static Object of(@Nullable Object value) throws SQLException {
        if (value instanceof Optional<?> optional) {
            return of(optional.orElse(null));
        } else if (value instanceof java.sql.Array array) {
            return of(array.getArray());
        } else if (value instanceof java.sql.Struct struct) {
            return of(struct.getAttributes());
        } else if (value instanceof GenericRecord record) {
            return of(record.getSchema().getFields().stream()
                    .map(field -> record.get(field.pos()))
                    .toArray());
        } else if (value instanceof Record record) {
            return of(components(record));
        } else if (value instanceof Object[] array) {
            return of(Arrays.asList(array));
        } else if (value instanceof List<?> list) {
            List<Object> elements = new ArrayList<>();
            for (Object element : list) {
                elements.add(of(element));
            }
            return elements;
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, Object> entries = new HashMap<>();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                entries.put(of(entry.getKey()), of(entry.getValue()));
            }
            return entries;
        }
        return value == null ? "null" : "'" + text(value) + "'";
    }

    @SuppressWarnings("unchecked")
    private static Object[] components(Record record) {
        RecordType<Record> type = Type.record((Class<Record>) record.getClass());
        return IntStream.range(0, type.schema().fields().size())
                .mapToObj(i -> type.component(record, i))
                .toArray();
    }

    private static String text(Object value) throws SQLException {
        if (value instanceof Blob blob) {
            return text(blob.getBytes(1, (int) blob.length()));
        } else if (value instanceof GenericFixed fixed) {
            return text(fixed.bytes());
        } else if (value instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return text(bytes);
        } else if (value instanceof byte[] bytes) {
            return new String(bytes, ISO_8859_1);
        } else if (value instanceof OffsetDateTime time) {
            return time.toInstant().toString();
        } else if (value instanceof Timestamp time) {
            return text(time.toLocalDateTime());
        } else if (value instanceof LocalDateTime time) {
            return time.toInstant(ZoneOffset.UTC).toString();
        }
        return value instanceof BigDecimal number ? number.stripTrailingZeros().toPlainString() : value.toString();
    }
}
