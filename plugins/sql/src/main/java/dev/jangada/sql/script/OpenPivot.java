package dev.jangada.sql.script;

import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.script.Tokens.Edit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The first expression of a query's {@code PIVOT ... ON} that does not list its values. They become columns, so a job
 * must find them before it can plan the query. Immutable.
 */
public final class OpenPivot {
    private final Tokens query;
    private final int pivot;
    private final int on;
    private final int start;
    private final int end;

    private OpenPivot(Tokens query, int pivot, int on, int start, int end) {
        this.query = query;
        this.pivot = pivot;
        this.on = on;
        this.start = start;
        this.end = end;
    }

    /** Returns the first open expression. That of a pivot in the source of another comes first. */
    public static Optional<OpenPivot> in(String text) {
        Tokens query = Tokens.of(text);
        List<OpenPivot> found = new ArrayList<>();
        for (int i = 0; i + 1 < query.size(); i++) {
            if (query.is(i, "pivot", "pivot_wider") && (i == 0 || query.is(i - 1, "(", ")", "all", "union", "name"))) {
                int on = query.find(i, "on");
                for (int next = on; next < query.size(); next = query.find(next + 1, "on")) {
                    on = query.is(next, "on") && next < query.find(i, "using", "group", "union")
                            ? next
                            : on; // Joins have ON too.
                    if (!query.is(next, "on") || next + 1 == query.size()) {
                        break;
                    }
                }
                addOpen(query, i, on, found);
            }
        }
        return found.stream().min(Comparator.comparingInt(each -> each.start));
    }

    private static void addOpen(Tokens query, int pivot, int on, List<OpenPivot> found) {
        for (int start = on + 1; start < query.size() && query.is(start - 1, start == on + 1 ? "on" : ","); ) {
            int end = query.find(start, ",", "using", "group", "order", "limit", "offset", "union");
            if (end > start && query.find(start, "in") >= end) {
                found.add(new OpenPivot(query, pivot, on, start, end));
            }
            start = end + 1;
        }
    }

    /** Returns a query for the values as text, in the order in which DuckDB gives them columns. */
    public String valuesQuery() {
        String value = "(" + query.text(start, end) + ")";
        String text = "SELECT CAST(v AS VARCHAR) FROM (SELECT DISTINCT " + value + " AS v FROM "
                + query.text(pivot + 1, on) + " WHERE " + value + " IS NOT NULL) ORDER BY 1";
        // The source may use the common table expressions of each enclosing query.
        for (int i = pivot - 1, depth = query.depth(pivot); i >= 0; i--) {
            depth = Math.min(depth, query.depth(i));
            if (query.is(i, "with")
                    && query.depth(i) == depth
                    && (i == 0 || query.is(i - 1, "("))
                    && endOfTables(i) > i) {
                text = query.text(i, endOfTables(i)) + " FROM (" + text + ") ORDER BY 1";
            }
        }
        return text;
    }

    /** Returns the index after the last common table expression of a WITH that ends before the pivot. */
    private int endOfTables(int with) {
        int last = with;
        do {
            int end = query.afterBrackets(query.find(query.find(last, "as"), "("));
            if (end > pivot || end <= last) {
                return last;
            }
            last = end;
        } while (query.is(last, ","));
        return last;
    }

    /** Returns the query in which this expression lists some values. */
    public String withValues(List<String> values) {
        String list = values.stream().map(SqlText::literal).collect(Collectors.joining(", "));
        return query.edited(List.of(new Edit(start, end, "(" + query.text(start, end) + ") IN (" + list + ")")));
    }
}
