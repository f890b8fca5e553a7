package dev.jangada.sql;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.DataSetTypes;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.job.Blocks;
import dev.jangada.sql.job.Queries;
import dev.jangada.sql.job.Query;
import dev.jangada.sql.result.RecordResult;
import dev.jangada.tables.Parquet;
import dev.jangada.usercode.CallSite;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A query over data sets and files, in the dialect of DuckDB. Its result is a data set.
 *
 * <pre>{@code
 * record Total(String country, long sales) {}
 *
 * DataSet<Total> totals = Sql.query(
 *                 job, "SELECT country, count(*) AS sales FROM sales JOIN users USING (name) GROUP BY ALL")
 *         .table("sales", sales)
 *         .input("users")
 *         .as(Total.class);
 * }</pre>
 *
 * <p>A mistake in the query fails the job before any of its tasks runs. A query cannot be in the body of a loop. Use an
 * instance only in {@code define}; its methods change it and return it.
 */
@Experimental
public final class Sql {
    private final JobBuilder job;
    private final String text;
    private final SortedMap<String, String> inputs = new TreeMap<>();
    private final SortedMap<String, DataSet<Utf8>> dataSets = new TreeMap<>();
    private final SortedMap<String, Optional<Query.Columns>> schemas = new TreeMap<>();
    private final SortedMap<String, String> options = new TreeMap<>();

    private Sql(JobBuilder job, String text) {
        this.job = job;
        this.text = text;
    }

    /**
     * {@return a query without tables}
     *
     * @param job the job that runs the query
     * @param text a query, which may follow statements that create views, tables and macros
     */
    public static Sql query(JobBuilder job, String text) {
        return new Sql(job, text);
    }

    /**
     * Adds a data set as a table, with the columns that {@link Parquet#output()} would write.
     *
     * @param name the name of the table
     * @param records the rows; a {@code BigDecimal} needs {@link dev.jangada.tables.Decimal}
     * @return this query
     * @throws JobDefinitionException if the name is in use, or Parquet cannot store the records
     */
    public Sql table(String name, DataSet<?> records) {
        Type<Object> type = DataSetTypes.of(records);

        ByteArrayOutputStream empty = new ByteArrayOutputStream();
        try {
            Parquet.output().check(type);
            Parquet.output().open(empty, type).close();
        } catch (IOException | JobDefinitionException e) {
            throw refusal(name, e);
        }
        if (schemas.put(name, Optional.of(new Query.Columns(Utf8.wrap(empty.toByteArray()), true))) != null) {
            throw new JobDefinitionException("two tables are named " + name + ": rename one");
        }
        dataSets.put(
                name,
                CallSite.as(
                        "table",
                        CallSite.lineOfCaller(),
                        () -> records.transform(Type.TEXT, () -> new Encoder(name, type))));
        return this;
    }

    /**
     * Adds the Parquet, CSV, JSON or Avro files of an input as a table. That is much faster than reading them into
     * records.
     *
     * @param name the name of the table, and of the input that is given as {@code name=PATH}
     * @return this query
     */
    public Sql input(String name) {
        inputs.put(name, name);
        return this;
    }

    /**
     * Sets an option, as the command {@code jangada sql} does.
     *
     * @param name {@code memory}, {@code broadcast-limit}, {@code time-zone}, or an option of an input such as
     *     {@code users.separator}
     * @param value its value, such as {@code 2GiB}
     * @return this query
     */
    public Sql option(String name, String value) {
        options.put(name, value);
        return this;
    }

    /**
     * Sets the value of a parameter.
     *
     * @param name {@code year} for {@code $year}, or {@code 1} for {@code $1} and for the first {@code ?}
     * @param value a number, a {@code Boolean}, a {@code LocalDate}, or another value, which is passed as its text
     * @return this query
     */
    public Sql param(String name, Object value) {
        String text = SqlText.literal(value);
        options.put(
                Query.PARAMETER + name,
                value instanceof Double || value instanceof Float
                        ? text + "::DOUBLE"
                        : value instanceof Number || value instanceof Boolean
                                ? value.toString()
                                : value instanceof LocalDate ? "DATE " + text : text);
        return this;
    }

    /**
     * {@return the rows of the result} Columns are matched with components by name, as by {@link Parquet#of}.
     *
     * @param <R> the record type
     * @param record its class; a component that can be NULL must be an {@code Optional}
     * @throws JobDefinitionException if an option is invalid
     */
    public <R> DataSet<R> as(Class<R> record) {
        ReadFormat<R> format = Parquet.of(record);
        Query query = new Query(text, new TreeMap<>(inputs), new TreeMap<>(schemas), new TreeMap<>(options));
        return CallSite.as(
                "query",
                CallSite.lineOfCaller(),
                () -> Queries.result(
                        job, query, List.copyOf(dataSets.values()), new RecordResult(format, false), format.type()));
    }

    private static JobDefinitionException refusal(String table, Exception cause) {
        return new JobDefinitionException(
                "the records of the table " + table + " cannot be passed to the query as Parquet: "
                        + cause.getMessage(),
                cause);
    }

    /** Encodes the records of a task as the blocks of one Parquet file. */
    private static final class Encoder implements Operator<Object, Utf8> {
        private final String table;
        private final Type<Object> type;
        private OutputStream file = OutputStream.nullOutputStream();
        private WriteFormat.Writer<Object> writer = record -> {};

        Encoder(String table, Type<Object> type) {
            this.table = table;
            this.type = type;
        }

        @Override
        public void open(TaskContext context, Collector<Utf8> out) throws IOException {
            file = new BufferedOutputStream(Blocks.cutting(out::emit), 64 << 10);
            writer = Parquet.output().open(file, type);
        }

        @Override
        public void accept(Object record) throws IOException {
            try {
                writer.write(record);
            } catch (FormatException e) {
                throw refusal(table, e);
            }
        }

        @Override
        public void finish() throws IOException {
            writer.close();
            file.flush();
        }
    }
}
