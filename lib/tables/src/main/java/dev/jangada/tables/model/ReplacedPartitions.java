package dev.jangada.tables.model;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.OutputNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Interprets the partitions that a job names as the ones that it replaces. */
public final class ReplacedPartitions {
    private ReplacedPartitions() {}

    /**
     * Returns names such as {@code month=03} as the job's directories spell them.
     *
     * @param fields the columns that directories hold, the outermost first
     * @throws JobDefinitionException if a name is not that of a partition
     */
    public static List<String> spelled(List<String> names, List<Shape.Field> fields) {
        return names.stream().map(name -> spelled(name, fields)).distinct().toList();
    }

    /** Does the same as {@link #spelled(List, List)} for columns whose types only the rows show. */
    public static List<String> spelledAsText(List<String> names, List<String> columns) {
        Shape text = new Shape.Maybe(Shape.Scalar.of(Primitive.STRING));
        return spelled(
                names,
                columns.stream()
                        .distinct()
                        .map(column -> new Shape.Field(column, column, text))
                        .toList());
    }

    private static String spelled(String given, List<Shape.Field> fields) {
        String[] levels = given.replaceFirst("/+$", "").split("/", -1);
        List<String> names = new ArrayList<>();
        for (int i = 0; i < levels.length && i < fields.size(); i++) {
            Shape.Field field = fields.get(i);
            try {
                Object value = PartitionPath.constants(
                                levels[i] + "/", Shape.Struct.ofArrays(List.of(field)), Optional.empty())
                        .get(0);
                if (value != null) {
                    names.add(PartitionPath.name(field, value));
                }
            } catch (FormatException | IllegalArgumentException e) {
                throw new JobDefinitionException(
                        "cannot replace the partition " + PrintableText.quoted(given) + ": its " + field.column()
                                + " is not a valid " + TypeNames.of(field.shape()),
                        e);
            }
        }
        if (names.size() < levels.length) {
            throw new JobDefinitionException(PrintableText.quoted(given) + " names no partition of this table: write "
                    + fields.stream().map(field -> field.column() + "=VALUE").collect(Collectors.joining("/")));
        }
        return String.join("/", names);
    }

    /** Returns a function for the directories of rows that fails on one outside the spelled names, if there are any. */
    public static <T> MapFunction<T, String> restrict(MapFunction<T, String> directories, List<String> names) {
        Set<String> named = new TreeSet<>(names);
        return named.isEmpty() ? directories : row -> requireInside(directories.map(row), named);
    }

    private static String requireInside(String path, Set<String> named) {
        for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
            if (named.contains(path.substring(0, end))) {
                return path;
            }
        }
        throw new JobDefinitionException("a row belongs to " + PrintableText.quoted(OutputNames.directory(path))
                + ", but the job replaces only "
                + (named.size() == 1
                        ? PrintableText.quoted(named.iterator().next())
                        : named.size() + " other partitions")
                + ": name that partition too, or filter out its rows");
    }
}
