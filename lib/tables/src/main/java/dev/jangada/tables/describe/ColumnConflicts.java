package dev.jangada.tables.describe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.common.type.TableComparison;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.TypeNames;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the differences that make DuckDB, pyarrow or Spark misread a table. They take its columns from one file, and
 * then round, drop or refuse what the others have. Stateless.
 */
public final class ColumnConflicts implements TableComparison {
    private static final int MAX_HEADER_BYTES = 256 << 10;
    private static final int MAX_SHOWN = 200;
    private static final String WHOLE = "a whole number";
    private static final String FRACTION = "a number with a fraction";

    /** Creates the service. */
    public ColumnConflicts() {}

    @Override
    public Optional<String> conflict(TableFile existing, TableFile added) throws IOException {
        String name = existing.content().fileName();
        if (name.endsWith(".parquet") || name.endsWith(".avro")) {
            return ofSchemas(schema(existing.content()), schema(added.content()));
        } else if (name.matches("(?s).*\\.csv(\\.gz|\\.zst)?")) {
            String old = header(existing.content());
            String own = header(added.content());
            if (!old.equals(own)) {
                return Optional.of("its header is " + shown(old) + ", and that of the job is " + shown(own));
            }
        }
        Map<String, Set<String>> own = kinds(added.types());
        return kinds(existing.types()).entrySet().stream()
                .filter(old -> !old.getValue().equals(own.getOrDefault(old.getKey(), old.getValue())))
                .findFirst()
                .map(old -> differs(
                        old.getKey(),
                        String.join(" or ", old.getValue()),
                        String.join(" or ", own.getOrDefault(old.getKey(), Set.of()))));
    }

    private static Map<String, String> schema(InputRange file) throws IOException {
        FileFormat format = TableOptions.DEFAULT.formatOf(file);
        Map<String, String> types = new LinkedHashMap<>();
        format.describe(file).fields().forEach(field -> types.put(field.column(), TypeNames.of(field.shape())));
        return types;
    }

    private static Optional<String> ofSchemas(Map<String, String> old, Map<String, String> own) {
        for (Map.Entry<String, String> column : old.entrySet()) {
            String type = own.get(column.getKey());
            if (type == null) {
                return Optional.of("the job lacks its column " + shown(column.getKey()));
            } else if (!type.equals(column.getValue())) {
                return Optional.of(differs(column.getKey(), column.getValue(), type));
            }
        }
        return own.keySet().stream()
                .filter(column -> !old.containsKey(column))
                .findFirst()
                .map(column -> "it lacks the job's column " + shown(column));
    }

    private static String differs(String column, String old, String own) {
        return "the column " + shown(column) + " is " + old + " there, and " + own + " in the job";
    }

    private static String header(InputRange file) throws IOException {
        return new String(file.openStream(0).readNBytes(MAX_HEADER_BYTES), UTF_8)
                .lines()
                .findFirst()
                .orElse("");
    }

    /** Returns what the text of the values looks like in each place. A place without values has no entry. */
    private static Map<String, Set<String>> kinds(RecordedTypes types) {
        Map<String, Set<String>> kinds = new TreeMap<>();
        for (String entry : types.entries()) {
            String type = entry.substring(entry.indexOf(' ') + 1);
            if (!entry.startsWith("0") && !type.contains(" ")) {
                kinds.computeIfAbsent(entry.substring(2, entry.indexOf(' ')), place -> new TreeSet<>())
                        .add(kind(type));
            }
        }
        kinds.values().stream().filter(each -> each.contains(FRACTION)).forEach(each -> each.remove(WHOLE));
        return kinds;
    }

    private static String kind(String type) {
        if (type.matches("byte|short|int|long|integer|decimal\\([0-9]+,0\\)")) {
            return WHOLE;
        }
        return type.matches("float|double|decimal.*") ? FRACTION : type.replace("uuid", "string");
    }

    private static String shown(String text) {
        return PrintableText.quoted(text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text);
    }
}
