package dev.jangada.sql.job;

import dev.jangada.api.Broadcast;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.internal.rejects.Rejects;
import dev.jangada.api.staged.StageTask;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.logical.Plan;
import dev.jangada.sql.script.OpenPivot;
import dev.jangada.sql.script.Script;
import dev.jangada.tables.AnyTable;
import dev.jangada.tables.Json;
import dev.jangada.tables.RejectedRow;
import dev.jangada.tables.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Adds the operators of a script to a job. */
public final class Queries {
    /** DuckDB's default for the columns of a pivot. */
    private static final int MAX_PIVOT_VALUES = 100_000;

    private Queries() {}

    /**
     * Adds the last query of a script that a program has passed, and the list of the rows that its tables skip.
     *
     * @param dataSets the tables that the job computes, in the order of their names
     */
    public static <R> DataSet<R> result(
            JobBuilder job, Query query, List<DataSet<Utf8>> dataSets, ResultSink sink, Type<R> type) {
        Script script = query.script();
        if (script.copy().isPresent() || script.explains()) {
            throw new JobDefinitionException(
                    "this query is a data set, so it cannot have COPY or EXPLAIN: write the data"
                            + " set, or run the script with jangada sql");
        }
        listRejects(job, query);
        return run(job, query, script.queries().size() - 1, dataSets, sink, type);
    }

    /** Adds one query of a script. The values of each open pivot need a query of their own before it. */
    public static <R> DataSet<R> run(
            JobBuilder job, Query query, int index, List<DataSet<Utf8>> dataSets, ResultSink sink, Type<R> type) {
        String written = query.script().queries().get(index);
        Supplier<String> text = () -> written;
        String label = "query " + index;
        boolean isKnown = true;
        // The number of pivots does not depend on their values.
        for (var open = OpenPivot.in(written);
                open.isPresent();
                open = OpenPivot.in(open.get().withValues(List.of("")))) {
            Supplier<String> before = text;
            Supplier<OpenPivot> pivot = () -> OpenPivot.in(before.get()).orElseThrow();
            label += " after a pivot";
            QueryOperator.Statement values = new QueryOperator.Statement(
                    label + "'s values", written, () -> pivot.get().valuesQuery(), isKnown, false);
            Broadcast<List<Utf8>> found = job.runStages(
                            new QueryOperator(query, values, new PivotValues()), dataSets, Type.TEXT)
                    .broadcastList();
            text = () -> {
                if (found.get().isEmpty()) {
                    throw new JobDefinitionException(
                            "a PIVOT has found no values: list them, as in ON year IN (2025, 2026)");
                }
                return pivot.get()
                        .withValues(found.get().stream().map(Utf8::toString).toList());
            };
            isKnown = false;
        }
        return job.runStages(
                new QueryOperator(query, new QueryOperator.Statement(label, written, text, isKnown, true), sink),
                dataSets,
                type);
    }

    /** Emits the texts in the only column of a query. */
    private record PivotValues() implements ResultSink {
        @Override
        public Plan wanted(Plan result) {
            return new Plan.Limit(result, MAX_PIVOT_VALUES + 1L, 0);
        }

        @Override
        public long write(Duck duck, String query, List<Column> columns, StageTask task) throws Exception {
            List<List<String>> rows = duck.rows("SELECT " + columns.get(0).sql() + " FROM (" + query + ")");
            if (rows.size() > MAX_PIVOT_VALUES) {
                throw new FormatException("a PIVOT has more than " + MAX_PIVOT_VALUES + " values: use GROUP BY");
            }
            for (List<String> row : rows) {
                task.emit(Utf8.of(row.get(0)));
            }
            return rows.size();
        }
    }

    /** Writes the rows that the tables of a query skip to the output {@code _rejects}. */
    public static void listRejects(JobBuilder job, Query query) {
        rejects(job, query).ifPresent(rows -> rows.write(Json.output(), "_rejects"));
    }

    /** Returns the rows that the tables of a query skip, or empty if no table may skip any. It reads them again. */
    @SuppressWarnings("unchecked") // The formats of tables have these records.
    public static Optional<DataSet<RejectedRow>> rejects(JobBuilder job, Query query) {
        List<DataSet<RejectedRow>> all = new ArrayList<>();
        for (String table : query.inputs().keySet()) {
            AnyTable<Row> format = AnyTable.rows();
            for (String name : query.optionsOf(table).keySet()) {
                format = format.option(
                        name, Objects.requireNonNull(query.optionsOf(table).get(name)));
            }
            format.rejectOutput()
                    .ifPresent(
                            output -> all.add((DataSet<RejectedRow>) Rejects.read(output, job, query.inputOf(table))));
        }
        return all.stream()
                .reduce(DataSet::union)
                .map(rows -> rows.flatMap(Type.record(RejectedRow.class), (row, out) -> {
                    out.context().count("rejected", 1);
                    out.emit(row);
                }));
    }
}
