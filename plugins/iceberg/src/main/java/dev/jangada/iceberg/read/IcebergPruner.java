package dev.jangada.iceberg.read;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.iceberg.catalog.JsonText;
import dev.jangada.iceberg.types.IcebergTypes;
import dev.jangada.iceberg.types.IcebergValues;
import dev.jangada.storage.StorageException;
import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.FilePruner;
import dev.jangada.tables.model.Shape;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types.NestedField;

/** Lets Iceberg exclude data files by their partitions, hidden ones included, and by the bounds of their columns. */
public final class IcebergPruner implements FilePruner {

    /** Iceberg orders NaN, zeros, UUIDs and bytes in its own way. */
    private static final Set<Primitive> ORDERED_ALIKE = EnumSet.of(
            Primitive.BOOLEAN,
            Primitive.INT,
            Primitive.LONG,
            Primitive.DECIMAL,
            Primitive.STRING,
            Primitive.DATE,
            Primitive.TIME,
            Primitive.DATE_TIME,
            Primitive.INSTANT);

    @Override
    public Set<String> mayMatch(String table, List<Condition> conditions) throws StorageException {
        TableState state = JsonText.read(table, TableState.class);
        TableState.Loaded loaded = state.load();
        Expression filter = conditions.stream()
                .map(condition -> expression(condition, loaded))
                .reduce(Expressions.alwaysTrue(), Expressions::and);
        return state.files(filter).stream()
                .map(task -> state.displayName(loaded.table(), task.file().location()))
                .collect(Collectors.toSet());
    }

    /** Returns a filter that all wanted rows satisfy. */
    private static Expression expression(Condition condition, TableState.Loaded loaded) {
        List<NestedField> columns = loaded.schema().columns();
        List<Integer> matches =
                new ColumnNames(columns.stream().map(NestedField::name).toList()).matches(condition.column());
        NestedField column = matches.size() == 1 ? columns.get(matches.getFirst()) : null;
        if (column == null || !column.equals(loaded.scanned().findField(column.name()))) {
            return Expressions.alwaysTrue();
        }
        Shape.Scalar shape = IcebergTypes.scalar(column.type()).orElse(null);
        if (shape == null
                || !shape.form().isEmpty()
                || !isComparedAlike(shape.kind(), condition.kind().orElse(shape.kind()))) {
            return Expressions.alwaysTrue();
        }
        try {
            List<Object> values = condition.constants().stream()
                    .map(text -> IcebergValues.parse(shape, Utf8.of(text)))
                    .toList();
            return condition.relation() == ColumnFilter.Relation.EQUAL
                    ? Expressions.in(column.name(), values)
                    : values.size() == 1
                            ? compare(column.name(), condition.relation(), values.getFirst())
                            : Expressions.alwaysTrue();
        } catch (IllegalArgumentException notOfThatType) {
            return Expressions.alwaysTrue();
        }
    }

    private static boolean isComparedAlike(Primitive stored, Primitive read) {
        boolean areWhole = Conversions.isWhole(stored) && Conversions.isWhole(read);
        return ORDERED_ALIKE.contains(stored)
                && (stored == read || areWhole || (stored == Primitive.STRING && read == Primitive.TEXT));
    }

    private static Expression compare(String column, ColumnFilter.Relation relation, Object value) {
        return switch (relation) {
            case AT_LEAST -> Expressions.greaterThanOrEqual(column, value);
            case GREATER -> Expressions.greaterThan(column, value);
            case AT_MOST -> Expressions.lessThanOrEqual(column, value);
            case LESS -> Expressions.lessThan(column, value);
            case STARTS_WITH -> Expressions.startsWith(column, (String) value);
            case EQUAL, NOT_EQUAL, ENDS_WITH, CONTAINS -> Expressions.alwaysTrue();
        };
    }
}
