package dev.jangada.tables.json;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableReader;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts single JSON objects to records, by the rules of the format JSON lines. Owned by one thread. */
public final class JsonRowParser {
    private final TableReader<Object> rows;
    private @Nullable Utf8 pending;
    private Utf8 current = Utf8.of("");

    /** Creates a parser, or throws {@link FormatException} if JSON cannot represent the shape. */
    public JsonRowParser(Shape.Struct shape) throws FormatException {
        Scan scan =
                new Scan(new ByteArrayRange("JSON", new byte[0], 0, 0, false), shape, Map.of(), Scan.Options.DEFAULT);
        rows = new TableReader<>(
                scan, new JsonRowReader(scan, new Lines()), TableReader.Mode.ALL, TableReader::goodRecord);
    }

    /** Returns the record of an object, or throws {@link BadRecordException} if the object does not fit the shape. */
    public Object parse(Utf8 object) throws IOException {
        pending = object;
        if (!rows.next()) {
            throw new BadRecordException("the row is empty");
        }
        return rows.record();
    }

    /** Presents each object as the next line of a file. */
    private final class Lines implements ReadFormat.Reader<Utf8> {
        @Override
        public boolean next() {
            boolean hasLine = pending != null;
            current = pending == null ? current : pending;
            pending = null;
            return hasLine;
        }

        @Override
        public Utf8 record() {
            return current;
        }

        @Override
        public long offset() {
            return 0;
        }

        @Override
        public long bytesRead() {
            return 0;
        }
    }
}
