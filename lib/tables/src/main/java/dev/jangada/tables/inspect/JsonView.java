package dev.jangada.tables.inspect;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.api.type.Type;
import dev.jangada.formats.TextFormat;
import dev.jangada.tables.describe.DescribedRows;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.describe.TableSurvey;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.json.JsonRowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.UnwritableValueException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Optional;

/**
 * Reads each row of a table as one line of JSON, for {@code jangada cat}, previews and the language packages.
 *
 * @param options the options of the table
 * @param isTyped whether the types that JSON lacks have {@linkplain JsonRowWriter.Typed tags}
 */
public record JsonView(TableOptions options, boolean isTyped) implements ReadFormat<Utf8> {

    @Override
    public String id() {
        return "rows(" + options.reader().id() + ")" + (isTyped ? "+typed" : "");
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public Splitting splitting() {
        return options.reader().hasIndependentLines() ? Splitting.LINES : Splitting.BYTES;
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        return options.reader().canSplit(file);
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return options.reader().readsSequentially(fileName);
    }

    @Override
    public List<ListedFile> select(List<ListedFile> files) throws FormatException {
        for (ListedFile file : files) {
            options.reader().checkLength(file);
        }
        return files;
    }

    @Override
    public Optional<Survey> survey(List<ListedFile> files) {
        return Optional.of(new TableSurvey(options, files));
    }

    @Override
    public Reader<Utf8> open(InputRange range) throws IOException {
        TableDescription table = TableSurvey.descriptionOf(options, range);
        if (isTyped
                && table.columns().isEmpty()
                && !options.typing().detects()
                && options.formatOf(range) instanceof JsonFormat) {
            return JsonFormat.rows(range); // The language package parses the rows anyway.
        }
        DescribedRows rows = new DescribedRows(options, table, range, DescribedRows.Selection.all(table));
        return new Lines<>(
                rows,
                (row, plain) ->
                        JsonRowWriter.write(isTyped ? new JsonRowWriter.Typed(plain) : plain, rows.shape(), "", row));
    }

    /** Opens a reader for plain text, in which each line becomes an object with the member {@code line}. */
    public static Reader<Utf8> openText(InputRange range) throws IOException {
        Shape.Struct shape = Shape.Struct.ofArrays(List.of(Shape.Field.of("line", Shape.Scalar.of(Primitive.TEXT))));
        return new Lines<>(
                TextFormat.LINES.open(range),
                (line, out) -> JsonRowWriter.write(out, shape, "", new Object[] {withoutReturn(line)}));
    }

    private static Utf8 withoutReturn(Utf8 line) {
        int last = line.length() - 1;
        return last >= 0 && line.byteAt(last) == '\r' ? line.slice(0, last) : line;
    }

    private interface Renderer<T> {
        void write(T row, JsonGenerator out) throws IOException;
    }

    private static final class Lines<T> implements Reader<Utf8> {
        private final Reader<T> rows;
        private final Renderer<T> renderer;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private JsonGenerator out;

        Lines(Reader<T> rows, Renderer<T> renderer) throws IOException {
            this.rows = rows;
            this.renderer = renderer;
            this.out = JsonFormat.FACTORY.createGenerator(line);
        }

        @Override
        public boolean next() throws IOException {
            if (!out.getOutputContext().inRoot()) { // The last row has failed halfway.
                out = JsonFormat.FACTORY.createGenerator(line);
            }
            return rows.next();
        }

        @Override
        public Utf8 record() {
            line.reset();
            try {
                renderer.write(rows.record(), out);
                out.flush();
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
        public long lineNumber() {
            return rows.lineNumber();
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
