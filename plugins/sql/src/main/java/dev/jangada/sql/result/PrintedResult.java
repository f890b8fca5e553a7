package dev.jangada.sql.result;

import static dev.jangada.sql.duck.SqlText.list;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.staged.StageTask;
import dev.jangada.api.text.Utf8;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.job.ResultSink;
import dev.jangada.sql.logical.Plan;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Emits the first rows of a query as one text, with aligned columns. */
public record PrintedResult(int maxRows) implements ResultSink {
    private static final int MAX_CELL_LENGTH = 200;

    /** One more row tells whether the result goes on. A limit also puts the rows into one task. */
    @Override
    public Plan wanted(Plan result) {
        return new Plan.Limit(result, maxRows + 1L, 0);
    }

    @Override
    public long write(Duck duck, String query, List<Column> columns, StageTask task) throws Exception {
        List<List<String>> rows = duck.rows("SELECT "
                + list(
                        columns,
                        column -> "coalesce(left(CAST(" + column.sql() + " AS VARCHAR), " + (MAX_CELL_LENGTH + 1)
                                + "), 'NULL')")
                + " FROM (" + query + ")");
        List<List<String>> lines = Stream.concat(
                        Stream.of(columns.stream().map(Column::name).toList()),
                        rows.stream().limit(maxRows))
                .map(row -> row.stream()
                        .map(cell -> PrintableText.ofLine(length(cell) > MAX_CELL_LENGTH ? cell + "..." : cell))
                        .toList())
                .toList();
        int[] widths = IntStream.range(0, columns.size())
                .map(i -> lines.stream()
                        .mapToInt(line -> length(line.get(i)))
                        .max()
                        .orElse(0))
                .toArray();
        StringBuilder text = new StringBuilder();
        for (List<String> line : lines) {
            for (int i = 0; i < widths.length; i++) {
                String padding = " ".repeat(widths[i] - length(line.get(i)));
                boolean isLast = i == widths.length - 1;
                boolean isNumber = columns.get(i).type().kind().isNumber();
                text.append(isNumber ? padding : "")
                        .append(line.get(i))
                        .append(isNumber || isLast ? "" : padding)
                        .append(isLast ? "\n" : "  ");
            }
        }
        text.append(
                rows.size() > maxRows
                        ? "(there are more rows: raise --max-rows, or add --output DIR)"
                        : "(" + rows.size() + (rows.size() == 1 ? " row)" : " rows)"));
        task.emit(Utf8.of(text.toString()));
        return lines.size() - 1L;
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }
}
