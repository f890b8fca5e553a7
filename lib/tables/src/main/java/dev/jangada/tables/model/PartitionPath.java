package dev.jangada.tables.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads and writes directory names of the form {@code key=value}, as Hive, Spark and DuckDB do. */
public final class PartitionPath {

    private static final String NULL_VALUE = "__HIVE_DEFAULT_PARTITION__";

    /** DuckDB up to 1.4 writes this for a missing value, and reads it in any case as one. */
    private static final String DUCKDB_NULL = "NULL";

    /** The control characters, and the others that Hive escapes. */
    private static final BitSet IS_ESCAPED = IntStream.range(0, 0x100)
            .filter(next -> Character.isISOControl(next) || "\"#%'*/:=?\\{[]^".indexOf(next) >= 0)
            .collect(BitSet::new, BitSet::set, BitSet::or);

    /** The name of a part that records the types of its innermost directories; see {@link #withTypes}. */
    private static final Pattern TYPED_PART = Pattern.compile("/part-[mr]-[0-9]+[^./]*\\.as-([-a-z0-9_]+)\\.[^/]*$");

    private PartitionPath() {}

    /** Returns the keys and values in the directories of a file. If a key occurs twice, the inner directory counts. */
    public static Map<String, Optional<Utf8>> parse(String fileName) {
        Map<String, Optional<Utf8>> values = new LinkedHashMap<>();
        for (String directory :
                fileName.substring(0, fileName.lastIndexOf('/') + 1).split("/")) {
            int sign = directory.indexOf('=');
            if (sign > 0) {
                String value = directory.substring(sign + 1);
                values.put(
                        unescape(directory.substring(0, sign)).toString(),
                        value.equals(NULL_VALUE) || value.equals(DUCKDB_NULL)
                                ? Optional.empty()
                                : Optional.of(unescape(value)));
            }
        }
        return values;
    }

    private static Utf8 unescape(String name) {
        byte[] bytes = name.getBytes(UTF_8);
        int length = 0;
        int at = 0;
        while (at < bytes.length) {
            boolean isEscape = bytes[at] == '%'
                    && at + 2 < bytes.length
                    && HexFormat.isHexDigit(bytes[at + 1])
                    && HexFormat.isHexDigit(bytes[at + 2]);
            bytes[length++] = isEscape
                    ? (byte) (HexFormat.fromHexDigit(bytes[at + 1]) << 4 | HexFormat.fromHexDigit(bytes[at + 2]))
                    : bytes[at];
            at += isEscape ? 3 : 1;
        }
        return Utf8.wrap(bytes, 0, length);
    }

    /**
     * Returns the values that a file's directories give to the fields of a record, by the index of the field.
     *
     * @throws FormatException if a value cannot be converted
     */
    public static Map<Integer, Object> constants(String fileName, Shape.Struct shape, Optional<ZoneId> zone)
            throws FormatException {
        Map<String, Optional<Utf8>> values = parse(fileName);
        ColumnNames keys = new ColumnNames(List.copyOf(values.keySet()));
        ColumnNames fields = ColumnNames.of(shape.fields());
        Map<Integer, Object> constants = new TreeMap<>();
        for (int i = 0; i < shape.fields().size(); i++) {
            Shape.Field field = shape.fields().get(i);
            List<Integer> matches = keys.matches(field, fields);
            if (matches.size() > 1) {
                throw new FormatException("file " + fileName + " is in several directories that match " + field.column()
                        + " ("
                        + ColumnNames.list(matches.stream().map(keys::get).toList()) + "): name one with @Column");
            } else if (!matches.isEmpty() && field.shape().content() instanceof Shape.Scalar scalar) {
                String key = keys.get(matches.get(0));
                Optional<Utf8> text = Objects.requireNonNull(values.get(key));
                try {
                    Optional<Object> value = text.map(TextValues.parser(scalar, zone));
                    constants.put(
                            i,
                            field.shape().isOptional()
                                    ? value
                                    : value.orElseThrow(
                                            () -> new FormatException("file " + fileName + " is in a directory whose "
                                                    + RowProblem.missing(key).message())));
                } catch (IllegalArgumentException e) {
                    throw new FormatException(
                            "file " + fileName + " is in a directory whose column " + PrintableText.quoted(key) + " "
                                    + e.getMessage(),
                            e);
                }
            }
        }
        return constants;
    }

    /** Returns the directory name for a value of a field whose content is a single value. */
    public static String name(Shape.Field field, Object value) {
        Object present = field.shape().isOptional() ? ((Optional<?>) value).orElse(null) : value;
        if (present == null) {
            return escape(field.column()) + "=" + NULL_VALUE;
        }
        String text = TextValues.format((Shape.Scalar) field.shape().content(), present);
        if (text.isEmpty() || text.equals(NULL_VALUE)) {
            throw new IllegalArgumentException(
                    "cannot name a directory, because other systems would read it as null (use an empty Optional)");
        } else if (text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("cannot name a directory, because it has a NUL character (remove it)");
        }
        return escape(field.column()) + "=" + escape(text);
    }

    /**
     * Returns the directories for the values of some fields. If a survey would not find the type of each value, they
     * are followed by a suffix for the file's name, such as {@code /.as-string-date}. The types then travel with the
     * file, in any format.
     */
    public static String withTypes(List<Shape.Field> fields, List<Object> values) {
        StringBuilder path = new StringBuilder(64);
        boolean needsTypes = false;
        for (int i = 0; i < fields.size(); i++) {
            Shape.Scalar type = (Shape.Scalar) fields.get(i).shape().content();
            Object value = RowWriter.present(fields.get(i).shape(), values.get(i));
            try {
                path.append(i == 0 ? "" : "/").append(name(fields.get(i), values.get(i)));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        RowWriter.unwritable(fields.get(i).column(), values.get(i), e)
                                .getMessage(),
                        e);
            }
            needsTypes |= value != null
                    && switch (type.kind()) {
                        case LONG, DATE, BOOLEAN -> false;
                        case STRING, TEXT -> DetectedValues.mayHaveOtherType(TextValues.format(type, value));
                        default -> true;
                    };
        }
        for (int i = 0; needsTypes && i < fields.size(); i++) {
            Shape shape = fields.get(i).shape();
            String type = RowWriter.present(shape, values.get(i)) == null
                    ? "null"
                    : TypeNames.of((Shape.Scalar) shape.content());
            path.append(i == 0 ? "/.as-" : "-")
                    .append(type.replace('(', '_').replace(',', '_').replace(")", ""));
        }
        return path.toString();
    }

    /** Returns the types that the name of a file records for its directories, by their keys. */
    public static Map<String, Shape.Scalar> recordedTypes(String fileName) {
        Matcher part = TYPED_PART.matcher(fileName);
        Map<String, Shape.Scalar> types = new TreeMap<>();
        List<String> names = part.find() ? List.of(part.group(1).split("-", -1)) : List.of();
        List<String> keys = List.copyOf(parse(fileName).keySet());
        for (int i = 1; i <= Math.min(names.size(), keys.size()); i++) {
            String key = keys.get(keys.size() - i);
            TypeNames.parse(names.get(names.size() - i).replaceFirst("^decimal_([0-9]+)_([0-9]+)$", "decimal($1,$2)"))
                    .ifPresent(type -> types.put(key, type));
        }
        return types;
    }

    /** Returns the text itself if nothing needs an escape. It is called for every row. */
    private static String escape(String text) {
        boolean looksNull = text.equalsIgnoreCase(DUCKDB_NULL);
        int plain = 0;
        while (!looksNull && plain < text.length() && !IS_ESCAPED.get(text.charAt(plain))) {
            plain++;
        }
        if (plain == text.length()) {
            return text;
        }
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (IS_ESCAPED.get(next) || (i == 0 && looksNull)) {
                escaped.append(HexFormat.of()
                        .withPrefix("%")
                        .withUpperCase()
                        .formatHex(String.valueOf(next).getBytes(UTF_8)));
            } else {
                escaped.append(next);
            }
        }
        return escaped.toString();
    }
}
