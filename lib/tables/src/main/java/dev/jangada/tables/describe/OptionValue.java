package dev.jangada.tables.describe;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.JsonValue;
import dev.jangada.common.ByteSizes;
import dev.jangada.tables.avro.AvroFormat;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TimePattern;
import dev.jangada.tables.model.TypeNames;
import dev.jangada.tables.parquet.ParquetFormat;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The text of an option. Its methods throw {@link JobDefinitionException} if it has another form. */
record OptionValue(TableOption option, String text) {
    private static final int MAX_RECORD_BYTES = 256 << 20;

    /** The fields of {@code strftime}, which users of Python and DuckDB write, as those of Java. */
    private static final Map<Character, String> STRFTIME = Map.ofEntries(
            Map.entry('Y', "yyyy"),
            Map.entry('y', "yy"),
            Map.entry('m', "M"),
            Map.entry('d', "d"),
            Map.entry('b', "MMM"),
            Map.entry('B', "MMMM"),
            Map.entry('a', "EEE"),
            Map.entry('A', "EEEE"),
            Map.entry('H', "H"),
            Map.entry('I', "h"),
            Map.entry('M', "mm"),
            Map.entry('S', "ss"),
            Map.entry('f', "SSSSSS"),
            Map.entry('g', "SSS"),
            Map.entry('p', "a"),
            Map.entry('z', "[ZZZZZ][Z][X]"));

    private JobDefinitionException invalid(String wanted) {
        return new JobDefinitionException(
                "the option " + option.id() + " must be " + wanted + ", not " + PrintableText.quoted(text));
    }

    String oneOf(String... words) {
        String word = text.toLowerCase(Locale.ROOT);
        if (!List.of(words).contains(word)) {
            throw invalid(String.join(" or ", words));
        }
        return word;
    }

    boolean flag() {
        return oneOf("true", "false").equals("true");
    }

    long limit() {
        if (!text.matches("[0-9]{1,19}") || new BigInteger(text).bitLength() >= Long.SIZE) {
            throw invalid("a whole number of at least 0");
        }
        return Long.parseLong(text);
    }

    FileFormat format() {
        return switch (oneOf("csv", "json", "parquet", "avro")) {
            case "csv" -> CsvDialect.DEFAULT;
            case "json" -> JsonFormat.INSTANCE;
            case "parquet" -> ParquetFormat.INSTANCE;
            default -> AvroFormat.INSTANCE;
        };
    }

    char character() {
        if (text.equals("tab") || text.equals("\\t")) {
            return '\t';
        } else if (text.length() != 1) {
            throw invalid("one character, or the word tab");
        }
        return text.charAt(0);
    }

    int count() {
        if (!text.matches("[0-9]{1,9}")) {
            throw invalid("a whole number");
        }
        return Integer.parseInt(text);
    }

    long sampleBytes() {
        return text.equals("all") ? Long.MAX_VALUE : bytes("a size such as 64MiB, or all");
    }

    int recordBytes() {
        long bytes = bytes("a size such as 16MiB");
        if (bytes > MAX_RECORD_BYTES) {
            throw invalid("at most 256MiB");
        }
        return (int) bytes;
    }

    private long bytes(String wanted) {
        try {
            return ByteSizes.parse(option.id(), text);
        } catch (IllegalArgumentException e) {
            throw invalid(wanted);
        }
    }

    Charset charset() {
        try {
            return Charset.forName(text.equalsIgnoreCase("latin-1") ? "latin1" : text.replaceFirst("(?i)-sig$", ""));
        } catch (IllegalArgumentException e) {
            throw invalid("a known encoding such as windows-1252");
        }
    }

    List<String> list() {
        if (!text.startsWith("[")) {
            return List.of(text.split(",", -1));
        }
        try {
            return JsonValue.parse(text).elements().stream()
                    .map(JsonValue::text)
                    .toList();
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw invalid("a list such as [\"a\", \"b\"] or a,b");
        }
    }

    Map<String, Shape> types() {
        Map<String, String> names = new LinkedHashMap<>();
        try {
            if (text.startsWith("{")) {
                JsonValue.parse(text).members().forEach((column, type) -> names.put(column, type.text()));
            } else {
                for (String entry : text.split(",(?![ 0-9]*\\))", -1)) {
                    int colon = entry.lastIndexOf(':');
                    names.put(
                            entry.substring(0, colon).strip(),
                            entry.substring(colon + 1).strip());
                }
            }
        } catch (IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException e) {
            throw invalid("like zip:string,price:decimal(18,2), or a JSON object");
        }
        Map<String, Shape> shapes = new LinkedHashMap<>();
        names.forEach((column, name) -> shapes.put(
                column,
                new Shape.Maybe(TypeNames.parse(name)
                        .orElseThrow(() -> new JobDefinitionException("the type " + PrintableText.quoted(name)
                                + " of the column " + PrintableText.quoted(column) + " is unknown: use string, long,"
                                + " int, double, decimal(18,2), boolean, date, time, date_time, instant, bytes, uuid"
                                + " or json")))));
        return shapes;
    }

    List<TimePattern> patterns() {
        return (text.startsWith("[\"") || text.equals("[]") ? list() : List.of(text))
                .stream()
                        .map(pattern -> new TimePattern(pattern.contains("%") ? fromStrftime(pattern) : pattern))
                        .toList();
    }

    private String fromStrftime(String format) {
        String plain = format.replace("%-", "%");
        StringBuilder pattern = new StringBuilder();
        for (int i = 0; i < plain.length(); i++) {
            char next = plain.charAt(i);
            if (next != '%') {
                pattern.append(Character.isLetter(next) || "[]#{}".indexOf(next) >= 0 ? "'" + next + "'" : next);
                continue;
            }
            String field = ++i < plain.length() ? STRFTIME.get(plain.charAt(i)) : null;
            if (field == null) {
                throw invalid("a pattern with the fields %Y, %y, %m, %d, %b, %B, %a, %A, %H, %I, %M, %S, %f, %p or %z");
            }
            // Without a separator, only the width shows where a field ends.
            boolean isAdjacent = plain.startsWith("%", i + 1) || plain.startsWith("%", i - 3);
            pattern.append(isAdjacent && field.length() == 1 && !field.equals("a") ? field + field : field);
        }
        return pattern.toString().replace("''", "");
    }
}
