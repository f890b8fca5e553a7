package dev.jangada.sql.logical;

import static dev.jangada.sql.duck.SqlText.literal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.api.format.FormatException;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Converts between SQL and DuckDB's syntax trees. Owned by the thread of its database. */
public final class Syntax {
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(4_000)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .streamWriteConstraints(
                    StreamWriteConstraints.builder().maxNestingDepth(4_000).build())
            .build());

    private final Duck duck;
    private final ObjectNode template;

    public Syntax(Duck duck) throws IOException {
        this.duck = duck;
        this.template = parse("SELECT 1");
    }

    JsonNode serialize(String sql) throws IOException {
        // Without their positions, equal expressions have equal trees.
        return JSON.readTree(duck.value("SELECT json_serialize_sql(" + literal(sql) + ")")
                .replaceAll(",\"query_location\\w*\":\\d+", ""));
    }

    ObjectNode parse(String sql) throws IOException {
        JsonNode query = serialize(sql).at("/statements/0/node");
        NotDistributable.unless(query.isObject(), "a plan that DuckDB cannot parse");
        // The export marks each text that it sorts as binary. That has no effect unless there are other collations.
        if (query.findValuesAsText("collation").stream().allMatch("C"::equalsIgnoreCase)) {
            while (query.findValue("collation") != null) {
                for (JsonNode marked : query.findParents("collation")) {
                    ObjectNode node = (ObjectNode) marked;
                    ObjectNode text = ((ObjectNode) node.path("child")).set("alias", node.path("alias"));
                    node.removeAll().setAll(text);
                }
            }
        }
        return (ObjectNode) query;
    }

    /**
     * Checks that a user's text is one query without side effects, and returns the names of the tables that it may read, in lower case.
     *
     * @param given the names of the query's tables
     * @throws FormatException if it is not
     */
    public Set<String> checkQuery(String sql, Collection<String> given) throws IOException {
        JsonNode parsed = serialize(sql);
        if (parsed.path("error_type").asText().equals("parser")) {
            duck.check(sql); // Nothing runs, because the text does not parse.
        }
        if (parsed.path("statements").size() != 1
                || !find(parsed, node -> node.path("type").asText().endsWith("_QUERY_NODE"))
                        .isEmpty()) {
            throw new FormatException(
                    sql.matches("(?is).*\\bpivot(_wider)?\\b.*")
                            ? "a PIVOT must list its values, or it counts as several queries: write ON column IN ('a', 'b')"
                            : "the text must be exactly one query, and cannot change files or settings: use WITH for a view, --output for COPY, and 'jangada plan sql' for EXPLAIN");
        }
        String remedy = ": give the files as a table, as in sales=PATH, and write FROM sales";
        for (JsonNode call : find(parsed, node -> is(node, "TABLE_FUNCTION"))) {
            if (!Functions.GENERATORS.contains(function(call.path("function")))) {
                throw new FormatException("a query cannot call " + function(call.path("function")) + remedy);
            }
        }
        for (JsonNode call : find(parsed, node -> Functions.OF_PROCESS.contains(function(node)))) {
            throw new FormatException(
                    "a query cannot call " + function(call) + ", because it runs in many processes: remove the call");
        }
        refuseCatalog(parsed, given);
        Set<String> tables = new TreeSet<>();
        for (JsonNode name : parsed.findValues("table_name")) {
            if (name.asText().matches("(?i).*(/.*|\\.(parquet|[ct]sv|n?d?jsonl?|gz|zst))")) {
                throw new FormatException("a query cannot name the file " + name.asText() + remedy);
            }
            tables.add(name.asText().replace("\"", "").toLowerCase(Locale.ROOT));
        }
        return tables;
    }

    /** The catalog that a task sees has none of the user's tables. */
    private static void refuseCatalog(JsonNode parsed, Collection<String> given) throws FormatException {
        Set<String> own = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        own.addAll(given);
        own.addAll(parsed.findValuesAsText("key"));
        Predicate<JsonNode> isCatalog = node -> is(node, "SHOW_REF")
                ? !node.hasNonNull("query")
                : is(node, "BASE_TABLE")
                        && (node.path("schema_name").asText().matches("(?i)information_schema|pg_catalog")
                                || (node.path("table_name").asText().matches("(?i)(duckdb|pg|pragma|sqlite)_.*")
                                        && !own.contains(node.path("table_name").asText())));
        if (!find(parsed, isCatalog).isEmpty()) {
            throw new FormatException("a query cannot read DuckDB's catalog: its tables are " + given
                    + ", and DESCRIBE shows their columns");
        }
    }

    String query(JsonNode query) throws IOException {
        return duck.value("SELECT json_deserialize_sql("
                + literal("{\"error\":false,\"statements\":[{\"node\":" + JSON.writeValueAsString(query) + "}]}")
                + ")");
    }

    String expression(JsonNode expression) throws IOException {
        ObjectNode select = template.deepCopy();
        select.putArray("select_list").add(expression);
        return query(select).substring("SELECT ".length());
    }

    /** Returns a query for all columns of a table reference. */
    ObjectNode selectAll(JsonNode table) throws IOException {
        return parse("FROM t").set("from_table", table);
    }

    static boolean is(JsonNode node, String type) {
        return node.path("type").asText().equals(type);
    }

    /** Returns the name of the function that a node calls, or an empty string. */
    static String function(JsonNode node) {
        return node.path("function_name").asText().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a window function has a frame of {@code ROWS}, whose rows depend on the order of peers. */
    static boolean hasFrameOfRows(JsonNode call) {
        return call.path("start").asText().endsWith("ROWS")
                || call.path("end").asText().endsWith("ROWS");
    }

    /** Returns the outermost objects in a tree that satisfy a condition. */
    static List<ObjectNode> find(JsonNode tree, Predicate<JsonNode> condition) {
        if (tree instanceof ObjectNode object && condition.test(tree)) {
            return List.of(object);
        }
        List<ObjectNode> found = new ArrayList<>();
        for (JsonNode child : tree) {
            found.addAll(find(child, condition));
        }
        return found;
    }

    static List<JsonNode> elements(JsonNode array) {
        List<JsonNode> all = new ArrayList<>();
        array.forEach(all::add);
        return all;
    }

    static List<JsonNode> conjuncts(JsonNode condition) {
        return is(condition, "CONJUNCTION_AND")
                ? elements(condition.path("children")).stream()
                        .flatMap(each -> conjuncts(each).stream())
                        .toList()
                : List.of(condition);
    }

    static boolean isVolatile(JsonNode tree) {
        return !find(tree, node -> Functions.VOLATILE.contains(function(node))).isEmpty();
    }

    /** Rejects a node with a field that has a value and is not among the known ones. */
    static void requireOnly(JsonNode node, String known) throws NotDistributable {
        for (var field : node.properties()) {
            JsonNode value = field.getValue();
            boolean isUnset = value.isContainerNode()
                    ? value.isEmpty()
                    : value.isNull() || value.asText().matches("|false");
            NotDistributable.unless(
                    isUnset || field.getKey().matches("type|" + known),
                    "a "
                            + field.getKey()
                                    .replace("modifiers", "set operation with ORDER BY or LIMIT")
                                    .replace('_', ' '));
        }
    }

    /** Turns an expression into a reference to a column. */
    static void replace(JsonNode expression, Column column) {
        String alias = expression.path("alias").asText(); // It may name an argument.
        ((ObjectNode) expression)
                .removeAll()
                .put("class", "COLUMN_REF")
                .put("type", "COLUMN_REF")
                .put("alias", alias)
                .putArray("column_names")
                .add(column.name());
    }
}
