package dev.jangada.sql.table;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.staged.Size;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.tables.describe.Caller;
import dev.jangada.tables.describe.DescribedRows;
import dev.jangada.tables.describe.Shapes;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.Times;
import dev.jangada.tables.parquet.ParquetRowWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Parses a split with the readers that Java and Python use, and writes the needed columns to one Parquet file. DuckDB
 * thereby sees no text, and guesses nothing.
 */
final class ConvertedSplit implements SplitCopy {
    private final TableAccess scan;
    private final TableOptions options;
    private final TableDescription description;
    private final DescribedRows.Selection selection;
    private final Path file;
    private final OutputStream out;
    private final ParquetRowWriter writer;
    private long rows;
    private long bytes;

    ConvertedSplit(Duck duck, TableAccess scan) throws IOException {
        this.scan = scan;
        this.options = TableOptions.parse(scan.table().options()).from(Caller.SQL);
        this.description = TableDescription.decode(scan.table().description());
        List<String> stored = scan.table().stored().stream().map(Column::name).toList();
        List<Shape.Field> written = new ArrayList<>();
        Set<String> read = new LinkedHashSet<>();
        ColumnNames positions = new ColumnNames(stored);
        for (String name : scan.columns().keySet()) {
            TableDescription.Column column =
                    description.columns().get(positions.matches(name).getFirst());
            read.add(column.name());
            written.add(Shape.Field.of("c" + written.size(), storable(column.shape())));
        }
        boolean usesWholeRows = scan.wholeStructs().contains(stored);
        if (usesWholeRows || options.skipsBadRows()) { // Which rows are bad must not depend on the query.
            read.addAll(description.names());
        }
        this.selection = new DescribedRows.Selection(
                List.copyOf(read),
                names -> names.equals(description.names())
                        ? usesWholeRows
                        : scan.wholeStructs().contains(names),
                Optional.empty());
        this.file = duck.newFile();
        this.out = new BufferedOutputStream(Files.newOutputStream(file), 64 << 10);
        Shape.Struct shape = written.isEmpty()
                ? new Shape.Struct(
                        "row",
                        List.of(Shape.Field.of("c", Shape.Scalar.of(Primitive.BOOLEAN))),
                        Object[]::clone,
                        (row, index) -> true)
                : Shape.Struct.ofArrays(written);
        this.writer = new ParquetRowWriter(out, shape, BlockCodec.NONE, Map.of());
    }

    /** DuckDB would read the stored number of a duration, whose unit may differ from file to file. */
    static boolean hasDuration(Shape shape) {
        return switch (shape) {
            case Shape.Maybe maybe -> hasDuration(maybe.content());
            case Shape.ListOf list -> hasDuration(list.element());
            case Shape.MapOf map -> hasDuration(map.key()) || hasDuration(map.value());
            case Shape.Struct struct -> struct.fields().stream().anyMatch(field -> hasDuration(field.shape()));
            case Shape.Scalar scalar -> Times.isDuration(scalar);
        };
    }

    /** Returns a shape in which each decimal has a size, and each duration is a number of nanoseconds. */
    static Shape storable(Shape described) {
        Shape shape = Shapes.map(
                described, each -> Times.isDuration(each) ? each.withForm("") : each.withoutArrow(), each -> each);
        boolean lacksSize = shape.content().equals(Shape.Scalar.of(Primitive.DECIMAL));
        return lacksSize ? new Shape.Maybe(new Shape.Scalar(Primitive.DECIMAL, Map.of(), 38, 9)) : shape;
    }

    @Override
    public void add(InputRange range) throws IOException {
        if (rows >= scan.maxRows()) {
            return;
        }
        try (DescribedRows reader = new DescribedRows(options, description, range, selection)) {
            while (rows < scan.maxRows() && reader.next()) {
                if (reader.problem().isEmpty()) {
                    checkMembers(reader, range);
                    writer.write(reader.record());
                    rows++;
                } else if (!options.skipsBadRows()) {
                    throw new FormatException("bad row in " + reader.place(range) + ": "
                            + reader.problem().get() + "; to list bad rows instead, set on_error to skip" + howToSet());
                }
            }
            bytes += reader.bytesRead();
        }
    }

    private void checkMembers(DescribedRows reader, InputRange range) throws FormatException {
        Optional<String> member = reader.unknownMember();
        if (member.isPresent()) {
            throw new FormatException(reader.place(range) + " has the member " + member.get() + ", which would be lost"
                    + " because the sampled rows lack it: set sample to all" + howToSet());
        }
    }

    private String howToSet() {
        return " (--read " + scan.table().name() + ".OPTION=VALUE, or an argument of read_csv or read_json)";
    }

    @Override
    public Size size() {
        return new Size(rows, bytes);
    }

    @Override
    public String query() throws IOException {
        writer.close();
        out.close();
        Iterator<Integer> positions = IntStream.range(0, scan.columns().size()).iterator();
        return "SELECT " + Column.select(scan.columns().values(), column -> "c" + positions.next()) + " FROM "
                + Table.reader(List.of(file), "");
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
