package dev.jangada.jdbc;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.ExternalTable;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.external.ExternalProvider;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.parquet.ParquetRowWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Copies the result of a query into Parquet files, in one transaction. Used once, by one thread. */
final class QueryExport {
    private static final int PIECE_BYTES = 2 << 20;
    private static final int FETCHED_ROWS = 2_000;

    /** Other engines read a wider decimal as a double. */
    private static final int MAX_DIGITS = 38;

    private final Connection connection;
    private final String query;

    private QueryExport(Connection connection, String query) {
        this.connection = connection;
        this.query = query;
    }

    static void run(Database database, ExternalProvider.Pieces pieces) throws StorageException {
        ExternalTable location = database.location();
        location.checkOptions(Database.OPTIONS + "|query", "secret, sslmode and query as an input");
        String query = location.options().get(ExternalTable.QUERY);
        if (database.table().isPresent() == (query != null)) {
            throw StorageException.permanent(location.name() + " needs either a table, as in /DATABASE/TABLE, or a"
                    + " query, as in /DATABASE?secret=NAME&query=SELECT ...");
        }
        database.with("jangada", connection -> {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setReadOnly(true);
            String text =
                    query == null ? "TABLE " + database.table().orElseThrow() : query.replaceFirst("[;\\s]+$", "");
            new QueryExport(connection, text).copy(pieces);
            return text;
        });
    }

    /** A prepared statement would take the operator {@code ?} of JSON for a parameter. */
    private Statement statement() throws SQLException {
        Statement statement = connection.createStatement();
        statement.setEscapeProcessing(false);
        statement.setFetchSize(FETCHED_ROWS);
        return statement;
    }

    private void copy(ExternalProvider.Pieces pieces) throws SQLException, IOException {
        try (Statement statement = statement();
                ResultSet rows = statement.executeQuery(query)) {
            Shape.Struct shape = columns(rows.getMetaData());
            Object[] values = new Object[shape.fields().size()];
            boolean hasRow = rows.next();
            do {
                ByteArrayOutputStream piece = new ByteArrayOutputStream();
                try (ParquetRowWriter out = new ParquetRowWriter(piece, shape, BlockCodec.ZSTD, Map.of())) {
                    for (; hasRow && out.bytes() < PIECE_BYTES; hasRow = rows.next()) {
                        for (int i = 0; i < values.length; i++) {
                            values[i] = value(rows, i + 1, shape.fields().get(i));
                        }
                        out.write(values);
                    }
                }
                StorageRetries.reportProgress();
                pieces.accept(piece.toByteArray());
            } while (hasRow);
        }
    }

    private Shape.Struct columns(ResultSetMetaData result) throws SQLException, FormatException {
        Map<String, ColumnType> types = new LinkedHashMap<>();
        for (int i = 1; i <= result.getColumnCount(); i++) {
            String type = result.getColumnTypeName(i);
            // The driver reports no size for an array, and a negative scale as a large one.
            boolean isSized = type.equals("numeric")
                    && result.getScale(i) <= result.getPrecision(i)
                    && result.getPrecision(i) <= MAX_DIGITS;
            ColumnType column = new ColumnType(type, isSized ? result.getPrecision(i) : 0, result.getScale(i));
            if (types.put(result.getColumnLabel(i), column) != null) {
                throw new FormatException(
                        "the query has two columns " + result.getColumnLabel(i) + ": rename one with AS");
            }
        }
        measure(types);
        return Shape.Struct.ofArrays(types.entrySet().stream()
                .map(column -> Shape.Field.of(
                        column.getKey(), new Shape.Maybe(column.getValue().shape())))
                .toList());
    }

    /** Parquet needs the size of a decimal before its first value, so a first pass finds an undeclared one. */
    private void measure(Map<String, ColumnType> types) throws SQLException {
        List<String> open = types.entrySet().stream()
                .filter(each -> each.getValue()
                        .scalar()
                        .equals(new Shape.Scalar(
                                Primitive.DECIMAL, Map.of(), 0, each.getValue().scale())))
                .map(Map.Entry::getKey)
                .toList();
        if (open.isEmpty()) {
            return;
        }
        String scales = open.stream()
                .map(name -> Objects.requireNonNull(types.get(name)).name().startsWith("_")
                        ? "max((SELECT max(scale(v)) FROM unnest(q." + Database.quoted(name) + ") v))"
                        : "max(scale(q." + Database.quoted(name) + "))")
                .collect(Collectors.joining(", "));
        try (Statement statement = statement();
                ResultSet row = statement.executeQuery("SELECT " + scales + " FROM (" + query + "\n) q")) {
            row.next();
            for (int i = 0; i < open.size(); i++) {
                int scale = Math.min(MAX_DIGITS, row.getInt(i + 1));
                types.computeIfPresent(open.get(i), (name, type) -> new ColumnType(type.name(), MAX_DIGITS, scale));
            }
        }
    }

    private static Optional<Object> value(ResultSet row, int column, Shape.Field field)
            throws SQLException, FormatException {
        try {
            if (field.shape().content() instanceof Shape.ListOf list) {
                return elements(
                        row.getArray(column), (Shape.Scalar) list.element().content());
            }
            return Optional.ofNullable(
                    single(row, column, (Shape.Scalar) field.shape().content()));
        } catch (IllegalArgumentException e) {
            throw new FormatException(
                    "column " + PrintableText.quoted(field.column()) + " has the value "
                            + TextValues.quote(row.getString(column)) + ", which " + e.getMessage()
                            + ": convert it in the query",
                    e);
        }
    }

    private static Optional<Object> elements(@Nullable Array array, Shape.Scalar shape) throws SQLException {
        if (array == null) {
            return Optional.empty();
        }
        List<Optional<Object>> elements = new ArrayList<>();
        try (ResultSet each = array.getResultSet()) {
            if (each.getMetaData().getColumnType(2) == Types.ARRAY) {
                throw new IllegalArgumentException("has several dimensions");
            }
            while (each.next()) {
                elements.add(Optional.ofNullable(single(each, 2, shape)));
            }
        }
        return Optional.of(elements);
    }

    private static @Nullable Object single(ResultSet row, int column, Shape.Scalar shape) throws SQLException {
        Object value = switch (shape.kind()) {
            case SHORT -> row.getObject(column, Short.class);
            case DATE -> row.getObject(column, LocalDate.class);
            case TIME -> row.getObject(column, LocalTime.class);
            case DATE_TIME -> row.getObject(column, LocalDateTime.class);
            case INSTANT -> row.getObject(column, OffsetDateTime.class);
            case STRING, JSON -> row.getString(column);
            default -> row.getObject(column);
        };
        // The driver returns these for infinity, NaN and 24:00.
        boolean isSpecial = switch (value) {
            case LocalDate date -> Math.abs(date.getYear()) == Year.MAX_VALUE;
            case LocalDateTime time -> Math.abs(time.getYear()) == Year.MAX_VALUE;
            case OffsetDateTime time -> Math.abs(time.getYear()) == Year.MAX_VALUE;
            case LocalTime time -> time.equals(LocalTime.MAX);
            case Double _ -> shape.kind() == Primitive.DECIMAL;
            case null, default -> false;
        };
        if (isSpecial) {
            throw new IllegalArgumentException("its type cannot hold in a job");
        } else if (value instanceof BigDecimal number
                && number.signum() != 0
                && (number.scale() > shape.scale()
                        || number.precision() - number.scale() + shape.scale() > shape.precision())) {
            throw new IllegalArgumentException("needs more than " + MAX_DIGITS + " digits");
        }
        return switch (value) {
            case OffsetDateTime time -> time.toInstant();
            case String text when shape.kind() == Primitive.JSON -> JsonValue.parse(text);
            case null, default -> value;
        };
    }
}
