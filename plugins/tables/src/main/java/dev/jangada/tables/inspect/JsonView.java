package dev.jangada.tables.inspect;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import dev.jangada.formats.TextFormat;
import dev.jangada.tables.detect.DetectedFormat;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.json.JsonRowWriter;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableReader;
import dev.jangada.tables.model.UnwritableValueException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads each row of any supported file as one line of JSON, with the values of its {@code key=value} directories. A
 * line of a plain text file becomes an object with the member {@code line}.
 *
 * @param formats recognizes the format of a file
 * @param given the format that the user has named instead
 * @param isTyped whether the values of decimal columns become strings
 */
public record JsonView(DetectedFormat formats, Optional<FileFormat> given, boolean isTyped)
        implements ReadFormat<Utf8> {

    private static final Shape.Scalar STRING = Shape.Scalar.of(Schema.Primitive.STRING);

    /** Creates a view without tags for types. */
    public JsonView(DetectedFormat formats, Optional<FileFormat> given) {
        this(formats, given, false);
    }

    /** Writes the members of a row, except those that a directory provides. */
    private interface Members<T> {
        void write(T row, JsonGenerator out, Predicate<String> isHidden) throws IOException;
    }

    @Override
    public String id() {
        return "json-view";
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public Splitting splitting() {
        return Splitting.NONE;
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return formats.readsSequentially(fileName);
    }

    /** Returns the format of a file, or empty for plain text. */
    public Optional<FileFormat> formatOf(InputRange file) throws IOException {
        return given.isPresent() ? given : formats.detect(file);
    }

    @Override
    public Reader<Utf8> open(InputRange file) throws IOException {
        FileFormat format = formatOf(file).orElse(null);
        if (format == null) {
            return new Rows<>(file, TextFormat.LINES.open(file), (line, out, isHidden) -> {
                out.writeFieldName("line");
                JsonRowWriter.write(out, Shape.Scalar.of(Schema.Primitive.TEXT), "line", line);
            });
        } else if (format == JsonFormat.INSTANCE) {
            return new Rows<>(file, JsonFormat.rows(file), JsonView::copyMembers) {
                @Override
                boolean isSkipped(Utf8 line) {
                    return JsonFormat.isBlank(line);
                }
            };
        }
        Shape.Struct shape = format.describe(file);
        Scan scan = new Scan(file, shape, Map.of(), Scan.Options.DEFAULT);
        Reader<Object> records =
                new TableReader<>(scan, format.open(scan), TableReader.Mode.ALL, TableReader::goodRecord);
        return new Rows<>(file, records, (record, plain, isHidden) -> {
            JsonGenerator out = isTyped ? new JsonRowWriter.Typed(plain) : plain;
            for (int i = 0; i < shape.fields().size(); i++) {
                Shape.Field field = shape.fields().get(i);
                if (!isHidden.test(field.column())) {
                    out.writeFieldName(field.column());
                    JsonRowWriter.write(out, field.shape(), field.column(), shape.get(record, i));
                }
            }
        });
    }

    private static void copyMembers(Utf8 line, JsonGenerator out, Predicate<String> isHidden) throws IOException {
        JsonFormat.parse(line, parser -> {
                    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                        parser.nextToken();
                        if (isHidden.test(name)) {
                            parser.skipChildren();
                        } else {
                            out.writeFieldName(name);
                            JsonFormat.copyValue(parser, out);
                        }
                    }
                })
                .ifPresent(problem -> {
                    throw new BadRecordException(problem);
                });
    }

    private static class Rows<T> implements Reader<Utf8> {

        private final Reader<T> rows;
        private final Members<T> members;
        private final Map<String, Optional<Utf8>> directories;
        private @Nullable T row;
        private @Nullable BadRecordException failure;

        Rows(InputRange file, Reader<T> rows, Members<T> members) {
            this.rows = rows;
            this.members = members;
            this.directories = PartitionPath.parse(file.fileName());
        }

        @SuppressWarnings("UnusedVariable") // A subclass uses it.
        boolean isSkipped(T candidate) {
            return false;
        }

        @Override
        public boolean next() throws IOException {
            failure = null;
            try {
                do {
                    row = rows.next() ? rows.record() : null;
                } while (row != null && isSkipped(row));
            } catch (BadRecordException e) {
                failure = e;
            }
            return row != null || failure != null;
        }

        @Override
        public Utf8 record() {
            if (failure != null) {
                throw failure;
            }
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            try (JsonGenerator out = JsonFormat.FACTORY.createGenerator(line)) {
                out.writeStartObject();
                members.write(Objects.requireNonNull(row), out, directories::containsKey);
                for (Map.Entry<String, Optional<Utf8>> each : directories.entrySet()) {
                    out.writeFieldName(each.getKey());
                    JsonRowWriter.write(
                            out,
                            new Shape.Maybe(STRING),
                            each.getKey(),
                            each.getValue().map(Utf8::toString));
                }
                out.writeEndObject();
            } catch (IOException e) {
                Throwable problem = e.getCause() instanceof UnwritableValueException value ? value : e;
                throw new BadRecordException(String.valueOf(problem.getMessage()));
            }
            return Utf8.wrap(line.toByteArray());
        }

        @Override
        public long offset() {
            return rows.offset();
        }

        @Override
        public String position() {
            return rows.position();
        }

        @Override
        public long bytesRead() {
            return rows.bytesRead();
        }

        @Override
        public void close() throws IOException {
            rows.close();
        }
    }
}
