package dev.jangada.tables.parquet;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.Shape;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Decides from the bounds of a column chunk whether any of its rows can satisfy a condition. */
final class RowGroupFilter {

    /** A conversion to these may round. */
    private static final Set<Primitive> FLOATING = Set.of(Primitive.FLOAT, Primitive.DOUBLE, Primitive.EXACT_SUM);

    private RowGroupFilter() {}

    /** Returns false only if no value within the bounds satisfies the filter. */
    static boolean mayMatch(ColumnFilter filter, Shape.Scalar wanted, StoredColumn column, ChunkBounds bounds) {
        if (!keepsOrder(column, wanted)) {
            return true;
        }
        try {
            UnaryOperator<Object> conversion = Conversions.between(
                            column.shape().kind(), wanted, Optional.empty())
                    .orElseThrow();
            return filter.overlaps(
                    conversion.apply(ChunkBounds.decode(column, bounds.min())),
                    conversion.apply(ChunkBounds.decode(column, bounds.max())));
        } catch (RuntimeException unusable) {
            return true; // For example, a string was truncated inside a character.
        }
    }

    /** Returns whether the record's values have the order of the stored ones. */
    private static boolean keepsOrder(StoredColumn column, Shape.Scalar wanted) {
        Primitive stored = column.shape().kind();
        if (stored == Primitive.JSON || FLOATING.contains(wanted.kind())) {
            return false;
        }
        return (stored == Primitive.STRING || stored == Primitive.BYTES)
                ? wanted.isText()
                : stored == wanted.kind() || (Conversions.isNumber(stored) && Conversions.isNumber(wanted.kind()));
    }
}
