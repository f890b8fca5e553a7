package dev.jangada.cli.render;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.model.Containers;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.DynamicType;
import dev.jangada.common.type.ElementTypes;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the first records of a job's output as a table. Each component of a record is a column. */
public final class ResultTable {

    private static final int MAX_CELL_LENGTH = 60;

    private ResultTable() {}

    /** Prints at most {@code rows} rows from the encodings: one for each record, or two for each pair. */
    public static void print(ElementTypes types, List<Utf8> encodings, int rows, PrintStream to) {
        List<Type<Object>> parts = Stream.concat(types.keyType().stream(), Stream.of(types.valueType()))
                .toList();
        List<Optional<Description.Structure>> structures = new ArrayList<>();
        List<String> headings = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            Optional<Description> values = describe(parts.get(i), encodings, i, parts.size());
            structures.add(
                    values.filter(Description.Structure.class::isInstance).map(Description.Structure.class::cast));
            if (structures.get(i).isPresent()) {
                structures
                        .get(i)
                        .get()
                        .components()
                        .forEach(each -> headings.add(heading(each.name(), each.description())));
            } else {
                String name = i + 1 < parts.size() ? "key" : "value";
                headings.add(values.map(single -> heading(name, single)).orElse(name));
            }
        }
        Table table = new Table(headings.toArray(String[]::new));
        for (int first = 0; first < Math.min(encodings.size(), rows * parts.size()); first += parts.size()) {
            List<String> cells = new ArrayList<>();
            for (int i = 0; i < parts.size(); i++) {
                cells.addAll(cells(parts.get(i), structures.get(i), encodings.get(first + i)));
            }
            boolean isWholeRow = types.valueType() instanceof DynamicType;
            table.row((isWholeRow ? cells.stream() : cells.stream().map(ResultTable::shorten)).toArray());
        }
        table.print(to);
    }

    /** Describes every {@code step}th value. Values whose class is erased are described if they all have the same. */
    private static Optional<Description> describe(Type<Object> type, List<Utf8> encodings, int first, int step) {
        if (!(type instanceof ErasedType erased)) {
            return EngineAccess.describe(type);
        }
        Map<Class<?>, Object> examples = new LinkedHashMap<>();
        for (int i = first; i < encodings.size(); i += step) {
            Object value = decode(type, encodings.get(i));
            examples.putIfAbsent(value.getClass(), value);
        }
        return examples.size() == 1
                ? examples.values().stream().findFirst().map(erased.describer()::ofValue)
                : Optional.empty();
    }

    private static Object decode(Type<Object> type, Utf8 encoded) {
        return type.decoder().decode(encoded.bytes(), encoded.offset(), encoded.length());
    }

    private static String heading(String name, Description values) {
        Description content = values instanceof Description.Maybe maybe ? maybe.content() : values;
        return name + (Number.class.isAssignableFrom(content.boxed()) ? "#" : "");
    }

    private static List<String> cells(Type<Object> type, Optional<Description.Structure> structure, Utf8 encoded) {
        if (structure.isPresent()) {
            Object record = decode(type, encoded);
            return structure.get().components().stream()
                    .map(each -> text(each.get(record)))
                    .toList();
        }
        ByteSink text = new ByteSink(64);
        type.render(encoded.bytes(), encoded.offset(), encoded.length(), text);
        return List.of(new String(text.bytes(), 0, text.length(), UTF_8));
    }

    private static String text(@Nullable Object value) {
        if (value == null) {
            return "null";
        } else if (value instanceof Optional<?> optional) {
            return optional.map(ResultTable::text).orElse("null");
        } else if (value instanceof Collection || (value.getClass().isArray() && !(value instanceof byte[]))) {
            return Containers.elements(value).stream()
                    .map(ResultTable::text)
                    .collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> text(entry.getKey()) + ": " + text(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof byte[] bytes) {
            return "0x" + HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, MAX_CELL_LENGTH));
        }
        return value instanceof BigDecimal decimal ? decimal.toPlainString() : textOfObject(value);
    }

    private static String textOfObject(Object value) {
        try {
            return EngineAccess.describer().ofValue(value) instanceof Description.Structure structure
                    ? structure.components().stream()
                            .map(each -> text(each.get(value)))
                            .collect(Collectors.joining(", ", "(", ")"))
                    : value.toString();
        } catch (JobDefinitionException isConverted) {
            return value.toString();
        }
    }

    private static String shorten(String cell) {
        return cell.codePointCount(0, cell.length()) <= MAX_CELL_LENGTH
                ? cell
                : cell.substring(0, cell.offsetByCodePoints(0, MAX_CELL_LENGTH - 3)) + "...";
    }
}
