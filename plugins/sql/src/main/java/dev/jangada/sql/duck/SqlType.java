package dev.jangada.sql.duck;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.list;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A type, with access to the parts of its lists, maps and structs. Immutable.
 *
 * @param sql the type as DuckDB prints it
 */
public record SqlType(String sql) {
    static final String QUOTED = "\"[^\"]*\"|'[^']*'";
    private static final Pattern PUNCTUATION = Pattern.compile(QUOTED + "|[(),]");
    private static final Pattern FIELD = Pattern.compile("(?s)((?:\"[^\"]*\")+|\\S+) (.*)");

    /** A cast between these types can round or cut a value without an error. */
    private static final Pattern SCALAR = Pattern.compile(
            "BOOLEAN|[A-Z]*INT|U?INTEGER|FLOAT|DOUBLE|DECIMAL\\(\\d+,\\d+\\)|DATE|TIMESTAMP\\w*( WITH TIME ZONE)?|VARCHAR");

    public static SqlType of(Column column) {
        return new SqlType(column.type());
    }

    /** Returns a struct with a field for each column. */
    public static SqlType ofRow(List<Column> columns) {
        return new SqlType("STRUCT(" + list(columns, column -> column.sql() + " " + column.type()) + ")");
    }

    private boolean isList() {
        return sql.endsWith("]");
    }

    private boolean is(String kind) {
        return !isList() && sql.startsWith(kind + "(");
    }

    /** Returns the type of the elements of a list, or of the values of a map. */
    public Optional<SqlType> element() {
        if (isList()) {
            return Optional.of(new SqlType(sql.substring(0, sql.lastIndexOf('['))));
        }
        return is("MAP") ? Optional.of(new SqlType(members().get(1))) : Optional.empty();
    }

    /** Returns the fields of a struct in their order, by their names without quotes. Other types have none. */
    public Map<String, SqlType> fields() {
        Map<String, SqlType> fields = new LinkedHashMap<>();
        if (is("STRUCT")) {
            members().stream()
                    .flatMap(member -> FIELD.matcher(member).results())
                    .forEach(field -> fields.put(unquoted(field.group(1)), new SqlType(field.group(2))));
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
        if (equals(other)
                || (SCALAR.matcher(sql).matches() && SCALAR.matcher(other.sql).matches())) {
            return other;
        } else if (isList() && other.isList()) {
            SqlType element =
                    element().orElseThrow().withScalarsOf(other.element().orElseThrow());
            return new SqlType(element.sql + sql.substring(sql.lastIndexOf('[')));
        } else if (is("MAP") && other.is("MAP")) {
            SqlType key = new SqlType(members().get(0))
                    .withScalarsOf(new SqlType(other.members().get(0)));
            SqlType value =
                    element().orElseThrow().withScalarsOf(other.element().orElseThrow());
            return new SqlType("MAP(" + key.sql + ", " + value.sql + ")");
        } else if (is("STRUCT")) {
            List<Column> fields = new ArrayList<>();
            fields().forEach((name, type) -> fields.add(
                    new Column(name, type.withScalarsOf(other.field(name).orElse(type)).sql)));
            return ofRow(fields);
        }
        return this;
    }

    /**
     * Returns a condition that holds if any scalar in a value with the lists, structs and maps of this type passes its test.
     *
     * @param tests conditions on {@code %1$s}, by a pattern for the type of the scalar
     * @return empty if no scalar has a test
     */
    public Optional<String> anyScalar(String value, Map<String, String> tests) {
        if (element().isPresent()) {
            String items = isList() ? value : "map_values(" + value + ")";
            return element()
                    .flatMap(element -> element.anyScalar("__item", tests))
                    .map(test -> "len(list_filter(" + items + ", lambda __item: " + test + ")) > 0");
        } else if (is("STRUCT")) {
            return fields().entrySet().stream()
                    .flatMap(field ->
                            field.getValue().anyScalar("(" + value + ")." + identifier(field.getKey()), tests).stream())
                    .reduce((some, next) -> some + " OR " + next);
        }
        return tests.entrySet().stream()
                .filter(test -> sql.matches(test.getKey()))
                .map(test -> "(" + test.getValue().formatted(value) + ")")
                .findFirst();
    }

    /** Returns the items in the outer parentheses. */
    private List<String> members() {
        List<String> members = new ArrayList<>();
        int start = sql.indexOf('(') + 1;
        int depth = 0;
        for (Matcher mark = PUNCTUATION.matcher(sql); mark.find(); ) {
            depth += mark.group().equals("(") ? 1 : mark.group().equals(")") ? -1 : 0;
            if (depth == 0 || (depth == 1 && mark.group().equals(","))) {
                members.add(sql.substring(start, mark.start()).strip());
                start = mark.end();
            }
        }
        return members;
    }
}
