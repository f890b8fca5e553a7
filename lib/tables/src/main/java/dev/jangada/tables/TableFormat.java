package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.RejectOutput;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.type.Type;
import dev.jangada.tables.describe.TableOption;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableReader;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The options that all table formats have for reading. Start with {@link Csv#of}, {@link Json#of}, {@link Parquet#of},
 * {@link Avro#of} or {@link AnyTable#of}, and pass the result to {@code JobBuilder.read}:
 *
 * <pre>{@code
 * DataSet<Visit> recent = job.read(Parquet.of(Visit.class).where("day", Where.atLeast(LocalDate.of(2026, 1, 1))));
 * }</pre>
 *
 * <p>A directory named {@code key=value} in the path of a file provides the component {@code key} for all of its rows.
 * It must agree with the column of that name, if the file has one.
 *
 * <p>A format is immutable and thread-safe. Each option returns a changed copy.
 *
 * @param <R> the record class, or {@link Row}
 * @param <F> the class of the format
 */
public abstract sealed class TableFormat<R, F extends TableFormat<R, F>> implements ReadFormat<R>
        permits Csv, Json, Parquet, Avro, AnyTable {

    final Class<R> record;
    final TableSource source;

    /** It is derived while the job is defined, when the conversions of the job are known. */
    private final Type<R> type;

    TableFormat(Class<R> record, TableSource source) {
        this.record = record;
        this.type = Type.of(record);
        this.source = source;
    }

    abstract F with(TableSource other);

    /**
     * Reads only the rows in which a component satisfies a condition. Unlike {@code DataSet.filter}, this lets the job
     * skip directories and Parquet row groups without reading them. Several conditions must all hold.
     *
     * @param component the name of a component that holds single values; for {@link Row}s, the name of a column, whose
     *     values are converted to the class of the constants
     * @param condition the condition
     * @return the changed format
     * @throws JobDefinitionException if there is no such component, or a constant has another type
     */
    public final F where(String component, Where condition) {
        List<ColumnFilter> filters = new ArrayList<>(source.options().filters());
        Shape.Struct shape = source.shape();
        if (RowScanner.isRows(shape)) {
            shape = RowScanner.testing(shape, component, condition.shape());
            filters.add(condition.on(shape, shape.fields().size() - 1, component));
        } else {
            filters.add(condition.on(shape, component));
        }
        return with(source.with(shape, source.rejects()).with(source.options().withFilters(filters)));
    }

    /**
     * {@return a format that converts some columns of its {@link Row}s} They are read as the components of a record
     * are.
     *
     * @param types a record class whose components are single values
     * @throws JobDefinitionException if this format does not read rows, or a component is nested, an enum or a Utf8
     */
    public final F types(Class<?> types) {
        return with(source.with(source.table().declaring(RowScanner.declared(source.shape(), RecordShapes.of(types)))));
    }

    /**
     * Sets an option of a format that reads {@link Row}s, by the name that it has in Python, in SQL and on the command
     * line.
     *
     * <pre>{@code
     * job.read(AnyTable.rows().option("nulls", "NA").option("types", "zip:string").option("sample", "all"));
     * }</pre>
     *
     * @param name a name such as {@code separator}, {@code types}, {@code detect_types} or {@code on_error}
     * @param value its value; a list has commas, or is JSON
     * @return the changed format
     * @throws JobDefinitionException if this format does not read rows, or the name or the value is invalid
     */
    public final F option(String name, String value) {
        if (!RowScanner.isRows(source.shape())) {
            throw new JobDefinitionException("option(...) needs a format from rows(): a record class declares its"
                    + " types itself, and its format has a method for each option");
        }
        TableOptions table = source.table().with(TableOption.named(name), value);
        Optional<String> rejects = table.skipsBadRows() ? Optional.of("_rejects") : source.rejects();
        return with(source.with(table).with(source.shape(), rejects));
    }

    /** Returns the format that reads the headers of the files from which this one reads {@link Row}s. */
    final F headers() {
        return with(source.with(RowScanner.headers(source.shape()), Optional.empty()));
    }

    /**
     * Writes bad rows to a named output instead of failing the job. They are {@link RejectedRow}s in JSON lines, and
     * the counter {@code rejected.OUTPUT} counts them. The job's other outputs must then have names too, unless this
     * one is {@code _rejects}. The input is read twice. A corrupt file, a file without a required column, an input
     * in which every row is bad, or more bad rows than {@link #maxErrors} allows still fail the job.
     *
     * @param output the name of the output
     * @return the changed format
     */
    public final F rejects(String output) {
        return with(source.with(source.shape(), Optional.of(output)));
    }

    /**
     * Sets how many bad rows {@link #rejects} may list. With more, the job fails as it does after a failed check. The
     * default is 1,000.
     *
     * @param count the limit for the whole input, at least 0; {@link Long#MAX_VALUE} for none
     * @return the changed format
     */
    public final F maxErrors(long count) {
        return with(source.with(source.table().with(TableOption.MAX_ERRORS, Long.toString(count))));
    }

    /**
     * Lets a file lack the column of a component that may be missing, which is then null or empty. Use it if a column
     * was added to a table later. Without this option such a file fails the job, so that a misspelled name is noticed.
     * In JSON, any row may lack a member, and this option lets all rows lack it. For {@link Row}s, it lets files have
     * unrelated sets of columns, and lets {@link Row#find} ask for a column that a row lacks.
     *
     * @return the changed format
     */
    public final F allowMissingColumns() {
        return with(source.with(source.table().with(TableOption.ALLOW_MISSING_COLUMNS, "true"))
                .with(new Scan.Options(
                        source.options().filters(),
                        source.options().zone(),
                        true,
                        source.options().spellings())));
    }

    /**
     * Sets the time zone in which a stored local time becomes an {@code Instant}, and a stored instant of Parquet or
     * Avro a {@code LocalDateTime}. Without it, neither is converted.
     *
     * @param zone the time zone
     * @return the changed format
     */
    public final F zone(ZoneId zone) {
        return with(source.with(new Scan.Options(
                source.options().filters(),
                Optional.of(zone),
                source.options().allowsMissingColumns(),
                source.options().spellings())));
    }

    /**
     * Reads only some files of the input. Use it if one directory holds several tables. The job fails if no file
     * matches.
     *
     * @param regex a regular expression that is searched for in the path of each file
     * @return the changed format
     * @throws PatternSyntaxException if the expression is invalid
     */
    public final F filesMatching(String regex) {
        return with(new TableSource(
                source.table(),
                source.shape(),
                source.options(),
                source.rejects(),
                Optional.of(Pattern.compile(regex))));
    }

    @Override
    public final String id() {
        return source.format().id();
    }

    @Override
    public final Type<R> type() {
        return type;
    }

    @Override
    public final boolean isFiltered() {
        return !source.options().filters().isEmpty();
    }

    @Override
    public final boolean canSplit(InputRange file) throws IOException {
        return source.format().canSplit(file);
    }

    @Override
    public final Splitting splitting() {
        return source.format().hasIndependentLines() ? Splitting.LINES : Splitting.BYTES;
    }

    @Override
    public final List<ListedFile> select(List<ListedFile> files) throws FormatException {
        return source.select(files);
    }

    @Override
    public final Optional<Survey> survey(List<ListedFile> files) {
        return Optional.of(source.survey(files, source.options().allowsMissingColumns()));
    }

    @Override
    public final boolean readsSequentially(String fileName) {
        return source.format().readsSequentially(fileName);
    }

    @Override
    public final Optional<RejectOutput<?>> rejectOutput() {
        return source.rejects()
                .map(name -> new RejectOutput<>(
                        name, source.badRows(), Json.output(), source.table().maxErrors()));
    }

    @Override
    public final Reader<R> open(InputRange range) throws IOException {
        TableReader.Mode mode = source.rejects().isPresent() ? TableReader.Mode.GOOD : TableReader.Mode.ALL;
        return source.open(
                range,
                mode,
                row -> record.cast(
                        row.goodRecord("; to send bad rows to an output instead, call rejects(NAME) on the format")));
    }
}
