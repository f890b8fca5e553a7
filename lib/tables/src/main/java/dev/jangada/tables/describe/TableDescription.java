package dev.jangada.tables.describe;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.text.ByteSink;
import dev.jangada.common.InputNote;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvLayouts;
import dev.jangada.tables.csv.CsvSniffer;
import dev.jangada.tables.csv.Notation;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ShapeCodec;
import dev.jangada.tables.model.TypeNames;
import dev.jangada.tables.model.ValueReading;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * What a {@link TableSurvey} has decided. Every task of every language reads a table by it. Immutable.
 *
 * @param layouts what is known about the dialects of CSV files
 * @param columns the stored columns, and then those that only paths have
 * @param notes what the summary of a job says about the table as a whole
 */
public record TableDescription(CsvLayouts layouts, List<Column> columns, List<InputNote> notes) {
    /** The description is stored with each split. */
    private static final int MAX_ENCODED_BYTES = 256 << 10;

    /** Where the values of a column are. */
    public enum Origin {
        STORED,
        /** In {@code key=value} directories. A file that also stores the column must agree with them. */
        DIRECTORY,
        FILE_NAME
    }

    /**
     * A column.
     *
     * @param guess the shape, in which {@link DetectedValues} marks the parts that were detected
     * @param reading how its text becomes values, and any doubt about that
     * @param conflict why the column cannot be read, or an empty string
     */
    public record Column(String name, Shape guess, Origin origin, ValueReading reading, String conflict) {
        /** Returns the shape of the values. */
        public Shape shape() {
            return Shapes.withoutGuesses(guess);
        }
    }

    /** Returns whether some columns are text only because the table has no rows. */
    public boolean lacksTypes() {
        return notes.stream().anyMatch(note -> note.kind() == InputNote.Kind.NO_ROWS);
    }

    public List<String> names() {
        return columns.stream().map(Column::name).toList();
    }

    /** Returns the type of each column, by its name. */
    public Map<String, String> types() {
        Map<String, String> types = new LinkedHashMap<>();
        columns.forEach(column -> types.put(column.name(), TypeNames.of(column.guess())));
        return types;
    }

    /** Completes the options of a CSV file. */
    CsvDialect complete(CsvDialect implied, Set<CsvSniffer.Choice> given, InputRange range) throws IOException {
        CsvDialect options = layouts.dialectOf(range, new CsvSniffer.Known(implied, given, Set.of()));
        Map<String, ValueReading> readings = new HashMap<>();
        columns.forEach(column -> readings.put(column.name(), column.reading()));
        Notation notation = options.notation().withBase64().withReadings(readings); // Only a declared column has bytes.
        return options.with(notation);
    }

    /**
     * Returns the values that the path of a file gives to its rows, by their columns. A missing value is empty.
     *
     * @throws FormatException if the name of a directory does not fit its column
     */
    public Map<String, Optional<?>> pathValues(String fileName, Optional<ZoneId> zone) throws FormatException {
        List<Shape.Field> fields = columns.stream()
                .filter(column -> column.origin() == Origin.DIRECTORY)
                .map(column -> new Shape.Field(column.name(), column.name(), column.guess(), true))
                .toList();
        Map<String, Optional<?>> values = new LinkedHashMap<>();
        PartitionPath.constants(fileName, Shape.Struct.ofArrays(fields), zone)
                .forEach((index, value) -> values.put(
                        fields.get(index).column(),
                        Optional.ofNullable(RowWriter.present(fields.get(index).shape(), value))));
        columns.stream()
                .filter(column -> column.origin() == Origin.FILE_NAME)
                .forEach(column -> values.put(column.name(), Optional.of(fileName)));
        return values;
    }

    /**
     * Returns this description as a short text.
     *
     * @throws FormatException if it is too large
     */
    @SuppressWarnings("EnumOrdinal") // An encoding does not outlive its job.
    public String encode() throws FormatException {
        ByteSink out = new ByteSink(256);
        ShapeCodec.writeText(layouts.encode(), out);
        ShapeCodec.writeNotes(notes, out);
        for (Column column : columns) {
            ShapeCodec.writeText(column.name(), out);
            ShapeCodec.writeShape(column.guess(), out);
            ShapeCodec.writeCount(column.origin().ordinal(), out);
            column.reading().write(out);
            ShapeCodec.writeText(column.conflict(), out);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream deflated = new DeflaterOutputStream(bytes)) {
            deflated.write(out.bytes(), 0, out.length());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (bytes.size() > MAX_ENCODED_BYTES) {
            throw new FormatException("the names and types of the table's " + columns.size()
                    + " columns need more than " + (MAX_ENCODED_BYTES >> 10)
                    + " KiB after compression: read it with a record class, or as text");
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /** Reverses {@link #encode}. */
    @SuppressWarnings("EnumOrdinal")
    public static TableDescription decode(String text) {
        ByteBuffer in;
        try (InputStream bytes = new InflaterInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
            in = ByteBuffer.wrap(bytes.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        CsvLayouts layouts = CsvLayouts.decode(ShapeCodec.readText(in));
        List<InputNote> notes = ShapeCodec.readNotes(in);
        List<Column> columns = new ArrayList<>();
        while (in.hasRemaining()) {
            columns.add(new Column(
                    ShapeCodec.readText(in),
                    ShapeCodec.readShape(in),
                    Origin.values()[ShapeCodec.readCount(in)],
                    ValueReading.read(in),
                    ShapeCodec.readText(in)));
        }
        return new TableDescription(layouts, List.copyOf(columns), notes);
    }
}
