package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.MapFunction;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.ReplacedPartitions;
import dev.jangada.tables.model.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link TableOutput} divides its rows among directories. A null shape stands for {@link Row}s.
 *
 * @param components the names of the components that directories hold, the outermost first
 * @param replaced the partitions to replace, as the user wrote them; an empty list for those that get rows
 */
record Partitioning(List<String> components, Optional<List<String>> replaced) {
    static final Partitioning NONE = new Partitioning(List.of(), Optional.empty());

    boolean isEmpty() {
        return components.isEmpty();
    }

    /** Returns the part of the format's id. */
    String id() {
        return (isEmpty() ? "" : " by " + components)
                + replaced.map(named -> " replacing " + (named.isEmpty() ? "partitions" : named))
                        .orElse("");
    }

    /** Returns the indexes of the components in a shape. */
    int[] fields(Shape.Struct shape) {
        return components.stream()
                .mapToInt(name -> RecordShapes.scalarField(shape, name, "partitionedBy"))
                .distinct()
                .toArray();
    }

    /** Returns the function that names the directory of a record. */
    Optional<MapFunction<Object, String>> directories(Shape.@Nullable Struct shape) {
        if (isEmpty() && replaced.isPresent()) {
            throw new JobDefinitionException("only a partitioned table has partitions to replace: add partitionedBy"
                    + " (partition_by in Python, PARTITION_BY in SQL)");
        } else if (isEmpty()) {
            return Optional.empty();
        }
        List<String> columns = components.stream().distinct().toList();
        MapFunction<Object, String> any = shape == null ? row -> ((Row) row).directories(columns) : of(shape);
        return Optional.of(ReplacedPartitions.restrict(any, replaced(shape).orElse(List.of())));
    }

    private MapFunction<Object, String> of(Shape.Struct shape) {
        int[] fields = fields(shape);
        List<Shape.Field> named =
                IntStream.of(fields).mapToObj(shape.fields()::get).toList();
        return row -> {
            List<Object> values = new ArrayList<>(fields.length);
            for (int index : fields) {
                values.add(shape.get(row, index));
            }
            try {
                return PartitionPath.withTypes(named, values);
            } catch (IllegalArgumentException e) {
                throw new JobDefinitionException(String.valueOf(e.getMessage()), e);
            }
        };
    }

    /** Returns the partitions to replace, spelled as their directories are. */
    Optional<List<String>> replaced(Shape.@Nullable Struct shape) {
        return replaced.map(named -> shape == null
                ? ReplacedPartitions.spelledAsText(named, components)
                : ReplacedPartitions.spelled(
                        named,
                        IntStream.of(fields(shape))
                                .mapToObj(shape.fields()::get)
                                .toList()));
    }
}
