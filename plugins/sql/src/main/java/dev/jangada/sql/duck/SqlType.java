package dev.jangada.sql.duck;

import static dev.jangada.sql.duck.SqlText.list;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.jangada.common.type.RecordedTypes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A type, with access to its kind and to the parts of its lists, maps and structs. Other classes do not look into the
 * text of a type. Immutable.
 *
 * @param sql the type as DuckDB prints it
 */
public record SqlType(@JsonValue String sql) {
    public static final SqlType BOOLEAN = new SqlType("BOOLEAN");
    public static final SqlType INTEGER = new SqlType("INTEGER");
    public static final SqlType BIGINT = new SqlType("BIGINT");
    public static final SqlType DOUBLE = new SqlType("DOUBLE");
    public static final SqlType VARCHAR = new SqlType("VARCHAR");
    public static final SqlType TIMESTAMP = new SqlType("TIMESTAMP");
    public static final SqlType INSTANT = new SqlType("TIMESTAMP WITH TIME ZONE");
    public static final SqlType BLOB = new SqlType("BLOB");

    /** Finds the punctuation of a type. It also matches quoted text, so that its punctuation is skipped. */
    private static final Pattern PUNCTUATION = Pattern.compile("\"[^\"]*\"|'[^']*'|[(),]");

    private static final Pattern NAME_AND_TYPE = Pattern.compile("(?s)((?:\"[^\"]*\")+|\\S+) (.*)");

    /**
     * An item in the parentheses of a map, struct, tuple or union.
     *
     * @param name the name as DuckDB prints it, or an empty string
     */
    private record Member(String name, SqlType type) {
        String sql() {
            return name.isEmpty() ? type.sql : name + " " + type.sql;
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public SqlType {}

    /** Returns a struct with a field for each column. */
    public static SqlType ofRow(List<Column> columns) {
        return new SqlType("STRUCT(" + list(columns, column -> column.sql() + " " + column.type()) + ")");
    }

    public TypeKind kind() {
        return TypeKind.of(sql);
    }

    public boolean is(TypeKind kind) {
        return kind() == kind;
    }

    /** Returns whether this type, or a part of it at any depth, is of a wanted kind. */
    public boolean contains(Predicate<TypeKind> wanted) {
        return wanted.test(kind())
                || (is(TypeKind.LIST)
                        ? element().orElseThrow().contains(wanted)
                        : members().stream().anyMatch(member -> member.type.contains(wanted)));
    }

    /** Returns this type with a replacement for each part of some kinds, at any depth. */
    public SqlType replacing(Set<TypeKind> kinds, SqlType replacement) {
        if (kinds.contains(kind())) {
            return replacement;
        } else if (is(TypeKind.LIST)) {
            return withElement(element().orElseThrow().replacing(kinds, replacement));
        }
        List<Member> members = members();
        return members.isEmpty()
                ? this
                : new SqlType(kind() + "("
                        + list(
                                members,
                                member -> new Member(member.name, member.type.replacing(kinds, replacement)).sql())
                        + ")");
    }

    /** Returns the type of the elements of a list, or of the values of a map. */
    public Optional<SqlType> element() {
        if (is(TypeKind.LIST)) {
            return Optional.of(new SqlType(sql.substring(0, sql.lastIndexOf('['))));
        }
        return is(TypeKind.MAP) ? Optional.of(members().get(1).type) : Optional.empty();
    }

    /** Returns this list with other elements, or this map with other values. An array keeps its length. */
    public SqlType withElement(SqlType element) {
        if (is(TypeKind.MAP)) {
            return new SqlType("MAP(" + members().get(0).type + ", " + element + ")");
        }
        return new SqlType(element.sql + sql.substring(sql.lastIndexOf('[')));
    }

    /** Returns the fields of a struct in their order, by their names without quotes. Other types have none. */
    public Map<String, SqlType> fields() {
        Map<String, SqlType> fields = new LinkedHashMap<>();
        if (is(TypeKind.STRUCT)) {
            members().stream()
                    .filter(member -> !member.name.isEmpty())
                    .forEach(member -> fields.put(unquoted(member.name), member.type));
        }
        return fields;
    }

    private static String unquoted(String name) {
        return name.startsWith("\"") ? name.substring(1, name.length() - 1).replace("\"\"", "\"") : name;
    }

    /** Finds a field of a struct, without regard to case. */
    public Optional<SqlType> field(String name) {
        return fields().entrySet().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Returns the names of the fields of each struct in this type, at any depth. */
    public List<List<String>> structs() {
        Map<String, SqlType> fields = fields();
        List<List<String>> structs = new ArrayList<>();
        if (!fields.isEmpty()) {
            structs.add(List.copyOf(fields.keySet()));
        }
        Stream.concat(element().stream(), fields.values().stream()).forEach(part -> structs.addAll(part.structs()));
        return structs;
    }

    /** Returns this type with the numbers, times and texts that another type has in the same places. */
    public SqlType withScalarsOf(SqlType other) {
        if (equals(other) || (castMayRound() && other.castMayRound())) {
            return other;
        } else if (is(TypeKind.LIST) && other.is(TypeKind.LIST)) {
            return withElement(
                    element().orElseThrow().withScalarsOf(other.element().orElseThrow()));
        } else if (is(TypeKind.MAP) && other.is(TypeKind.MAP)) {
            SqlType key = members().get(0).type.withScalarsOf(other.members().get(0).type);
            SqlType value =
                    element().orElseThrow().withScalarsOf(other.element().orElseThrow());
            return new SqlType("MAP(" + key + ", " + value + ")");
        } else if (is(TypeKind.STRUCT)) {
            List<Column> fields = new ArrayList<>();
            fields().forEach((name, type) -> fields.add(
                    new Column(name, type.withScalarsOf(other.field(name).orElse(type)))));
            return ofRow(fields);
        }
        return this;
    }

    /** A cast between two such types can round or cut a value without an error. */
    private boolean castMayRound() {
        TypeKind kind = kind();
        return kind.isNumber()
                || kind.isTimestamp()
                || kind == TypeKind.BOOLEAN
                || kind == TypeKind.DATE
                || kind == TypeKind.VARCHAR;
    }

    /** Returns the members of a map, struct, tuple or union. Other types have none. */
    private List<Member> members() {
        TypeKind kind = kind();
        boolean hasNames = kind == TypeKind.STRUCT || kind == TypeKind.UNION;
        if (!hasNames && kind != TypeKind.MAP && kind != TypeKind.TUPLE) {
            return List.of();
        }
        List<Member> members = new ArrayList<>();
        int start = sql.indexOf('(') + 1;
        int depth = 0;
        for (Matcher mark = PUNCTUATION.matcher(sql); mark.find(); ) {
            depth += mark.group().equals("(") ? 1 : mark.group().equals(")") ? -1 : 0;
            if (depth == 0 || (depth == 1 && mark.group().equals(","))) {
                String text = sql.substring(start, mark.start()).strip();
                Matcher named = NAME_AND_TYPE.matcher(text);
                members.add(
                        hasNames && named.matches()
                                ? new Member(named.group(1), new SqlType(named.group(2)))
                                : new Member("", new SqlType(text)));
                start = mark.end();
            }
        }
        return members;
    }

    /** Records this type and its parts for a place in the rows of a CSV or JSON output. */
    public void record(RecordedTypes.Path path, RecordedTypes types) {
        TypeKind kind = kind();
        types.add(
                path,
                switch (kind) {
                    case TINYINT -> "byte";
                    case SMALLINT, UTINYINT -> "short";
                    case INTEGER, USMALLINT -> "int";
                    case BIGINT, UINTEGER -> "long";
                    case VARCHAR, ENUM -> "string";
                    case BLOB -> "bytes";
                    case STRUCT -> "record";
                    case TIMESTAMP, TIMESTAMP_S, TIMESTAMP_MS -> "date_time";
                    case TIMESTAMP_WITH_TIME_ZONE -> "instant";
                    case DECIMAL -> sql.toLowerCase(Locale.ROOT).replace(" ", "");
                    case BOOLEAN, FLOAT, DOUBLE, DATE, TIME, UUID, LIST, MAP ->
                        kind.name().toLowerCase(Locale.ROOT);
                    default -> "other";
                });
        element().ifPresent(element -> element.record(path.elements(), types));
        fields().forEach((name, field) -> field.record(path.member(name), types));
    }

    /** Returns a value of this type in which each BLOB is Base64, as in the text that Java and Python write. */
    public String withBase64(String value) {
        return converted(value, this, (type, other) -> type.is(TypeKind.BLOB), "to_base64(%s)");
    }

    /** Returns a value of this type in which each local time is in UTC, if another type has an instant in its place. */
    public String inUtc(String value, SqlType wanted) {
        return converted(
                value, wanted, (type, other) -> type.equals(TIMESTAMP) && other.equals(INSTANT), "timezone('UTC', %s)");
    }

    /** Applies a function to the parts of a value that are chosen by their own type and by that of another value. */
    private String converted(String value, SqlType other, BiPredicate<SqlType, SqlType> isChosen, String function) {
        if (isChosen.test(this, other)) {
            return function.formatted(value);
        } else if (element().isPresent()) {
            String each = element().get().converted("e", other.element().orElse(other), isChosen, function);
            String values = is(TypeKind.MAP) ? "map_values(" + value + ")" : value;
            String list = "list_transform(" + values + ", lambda e: " + each + ")";
            return each.equals("e") ? value : is(TypeKind.MAP) ? "map(map_keys(" + value + "), " + list + ")" : list;
        }
        List<String> members = new ArrayList<>();
        boolean isChanged = false;
        for (Map.Entry<String, SqlType> field : fields().entrySet()) {
            String member = "(" + value + ")." + SqlText.identifier(field.getKey());
            SqlType counterpart = other.field(field.getKey()).orElse(field.getValue());
            String result = field.getValue().converted(member, counterpart, isChosen, function);
            isChanged |= !result.equals(member);
            members.add(SqlText.literal(field.getKey()) + ": " + result);
        }
        return isChanged ? "CASE WHEN " + value + " IS NOT NULL THEN {" + String.join(", ", members) + "} END" : value;
    }

    /** Returns the type as SQL. */
    @Override
    public String toString() {
        return sql;
    }
}
