package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.TableOutput.Kind;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.Times;
import java.util.List;
import java.util.Map;

/**
 * Decides how an output stores its columns, and refuses a column whose values would lose their form or their unit.
 *
 * @param decimals the sizes that the output declares, by column
 * @param hasArrowSchema whether the files get the Arrow schema of the input
 */
record OutputColumns(Kind kind, Map<String, Shape.Scalar> decimals, boolean hasArrowSchema) {

    /**
     * Returns the shape to write. {@code column} is the column of the table that contains it, or empty for the table.
     */
    Shape stored(String column, Shape shape) {
        if (shape instanceof Shape.Maybe maybe) {
            return new Shape.Maybe(stored(column, maybe.content()));
        } else if (shape instanceof Shape.ListOf list) {
            return new Shape.ListOf(stored(column, list.element()));
        } else if (shape instanceof Shape.MapOf map) {
            return new Shape.MapOf(stored(column, map.key()), stored(column, map.value()), map.isOrdered());
        } else if (shape instanceof Shape.Struct struct) {
            List<String> names =
                    struct.fields().stream().limit(2).map(Shape.Field::column).toList();
            if (kind == Kind.AVRO
                    && struct.typeName().equals("record")
                    && names.equals(List.of("member0", "member1"))) {
                throw refusal(
                        column, "has a union, which would become a record: drop it, or read it with a record class");
            } else if (kind == Kind.PARQUET && names.isEmpty() && !column.isEmpty()) {
                throw refusal(column, "has a record without components, which Parquet cannot store: drop it");
            }
            List<Shape.Field> fields = struct.fields().stream()
                    .map(each -> new Shape.Field(
                            each.component(),
                            each.column(),
                            stored(column.isEmpty() ? each.column() : column, each.shape())))
                    .toList();
            return new Shape.Struct(struct.typeName(), fields, struct.constructor(), struct.accessor());
        }
        Shape.Scalar scalar = (Shape.Scalar) shape;
        if (scalar.form().startsWith(Times.DURATION) && !hasArrowSchema) {
            throw refusal(
                    column,
                    "has a duration, whose unit this output would lose: declare it with types(...) as a long with"
                            + " @Nanoseconds, or drop it");
        } else if (scalar.form().startsWith(Shape.Scalar.ARROW)) {
            if (kind == Kind.PARQUET && !hasArrowSchema) {
                throw refusal(
                        column,
                        "has a time zone or ordered categories, which only an unchanged copy keeps: declare it with"
                                + " types(...) as an Instant or a String, or drop it");
            }
            return stored(column, scalar.withoutArrow());
        } else if (scalar.kind() == Primitive.DECIMAL && decimals.containsKey(column)) {
            return decimals.get(column);
        } else if (scalar.kind() == Primitive.DECIMAL
                && scalar.precision() == 0
                && (kind == Kind.PARQUET || kind == Kind.AVRO)) {
            throw refusal(
                    column,
                    "has decimals, which Parquet and Avro store with a fixed size: add @Decimal(precision ="
                            + " 18, scale = 2)"
                            + " to the component, or call decimal(\"" + column
                            + "\", 18, 2) on the output. The scale is the number of digits after the point");
        }
        return scalar;
    }

    private static JobDefinitionException refusal(String column, String problem) {
        return new JobDefinitionException("column " + PrintableText.quoted(column) + " " + problem);
    }
}
