package dev.jangada.planner.column;

import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.component.PlainRecords;
import java.util.List;
import java.util.Optional;

/** Finds the columns that the records of a table need, so that the others are never decoded. Each has one bit. */
public final class ColumnDemand {
    private ColumnDemand() {}

    /**
     * Returns the columns that some transforms read.
     *
     * @param atEnd the columns that are needed of a record that leaves them as the value of a pair
     */
    public static long of(Class<?> record, List<Transform> transforms, long atEnd) {
        ColumnValue row = ColumnValue.row(record);
        if (!PlainRecords.isPlain(record)) {
            return row.columns(); // Its constructor sees all of them.
        }
        long columns = 0;
        int next = 0;
        for (; next < transforms.size() && transforms.get(next) instanceof Transform.Filter filter; next++) {
            columns |= row.columnsFor(filter.condition(), 0);
        }
        Transform first = next < transforms.size() ? transforms.get(next) : null;
        if (first instanceof Transform.Map map) {
            return columns | row.columnsFor(map.function(), 0);
        } else if (first instanceof Transform.Expand expand) {
            return columns | row.columnsFor(expand.function(), 0);
        } else if (first instanceof Transform.KeyBy keyBy) {
            List<Transform> rest = transforms.subList(next + 1, transforms.size());
            return columns | row.columnsFor(keyBy.function(), 0) | ofValues(row, rest, atEnd);
        }
        return row.columns();
    }

    private static long ofValues(ColumnValue row, List<Transform> transforms, long atEnd) {
        if (transforms.isEmpty()) {
            return atEnd;
        }
        return transforms.get(0) instanceof Transform.MapValues map ? row.columnsFor(map.function(), 0) : row.columns();
    }

    /** Returns the value of each aggregate if all are columns or constants, and otherwise an empty list. */
    public static List<ColumnValue> plainValues(Aggregation aggregation, ColumnValue value) {
        List<ColumnValue> found = aggregation.columns().stream()
                .filter(each -> each.condition() == KnownFunctions.ALWAYS && !value.mayBeNull())
                .flatMap(each -> (each.value() == KnownFunctions.REQUIRED
                                ? Optional.of(value)
                                : value.then(each.value()))
                        .stream())
                .filter(each -> each instanceof ColumnValue.Column || each instanceof ColumnValue.Constant)
                .toList();
        return found.size() == aggregation.size() ? found : List.of();
    }

    /** Returns the columns that an aggregation reads of its values. */
    public static long of(Aggregation aggregation, ColumnValue value) {
        return aggregation.columns().stream()
                .mapToLong(each -> value.columnsFor(each.value(), 0) | value.columnsFor(each.condition(), 0))
                .reduce(0, (a, b) -> a | b);
    }
}
