package dev.jangada.sql.logical;

import static dev.jangada.sql.duck.SqlText.literal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.api.format.FormatException;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.script.FileReferences;
import dev.jangada.sql.script.Macro;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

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

    private static final Set<String> CATALOG_SCHEMAS = Set.of("information_schema", "pg_catalog");
    private static final List<String> CATALOG_PREFIXES = List.of("duckdb_", "pg_", "pragma_", "sqlite_");

    private final Duck duck;
    private final SyntaxNode template;

    public Syntax(Duck duck) throws IOException {
        this.duck = duck;
        this.template = parse("SELECT 1");
    }

    /** Returns the trees of all statements in a text. */
    SyntaxNode statements(String sql) throws IOException {
        return new SyntaxNode(serialize(sql));
    }

    private JsonNode serialize(String sql) throws IOException {
        // Without their positions, equal expressions have equal trees.
        return JSON.readTree(duck.value("SELECT json_serialize_sql(" + literal(sql) + ")")
                .replaceAll(",\"query_location\\w*\":\\d+", ""));
    }

    /** Returns the tree of one query that DuckDB or we have written. */
    SyntaxNode parse(String sql) throws IOException {
        JsonNode json = serialize(sql).at("/statements/0/node");
        NotDistributable.unless(json.isObject(), "a plan that DuckDB cannot parse");
        SyntaxNode query = new SyntaxNode(json);
        // The export marks each text that it sorts as binary. That has no effect unless there are other collations.
        query.dropBinaryCollations();
        return query;
    }

    /**
     * What the text of a query shows.
     *
     * @param tables the names of the tables that it may read, in lower case
     */
    public record Uses(Set<String> tables, CopiedColumns copied) {}

    /**
     * Checks that a user's text is one query without side effects.
     *
     * @param given the names of the query's tables
     * @throws FormatException if it is not
     */
    public Uses checkQuery(String sql, List<Macro> macros, Collection<String> given) throws IOException {
        JsonNode json = serialize(Macro.withBodies(sql, macros));
        if (json.path("error_type").asText().equals("parser")) {
            duck.check(Macro.withBodies(sql, macros)); // Nothing runs, because the text does not parse.
        }
        SyntaxNode parsed = new SyntaxNode(json);
        if (json.path("statements").size() != 1 + macros.size() || parsed.contains(SyntaxNode::changesData)) {
            throw new FormatException(
                    "a script cannot change tables, files or settings: it may only define views, tables"
                            + " and macros from queries, and end in a query or in COPY ... TO");
        }
        String remedy = " here: give the files as a table, as in sales=PATH, and write FROM sales";
        for (SyntaxNode table : parsed.find(node -> node.is(NodeType.TABLE_FUNCTION))) {
            SyntaxNode call = table.get(Part.FUNCTION);
            if (!call.calls(Functions.GENERATORS)
                    && macros.stream().noneMatch(macro -> macro.name().equalsIgnoreCase(call.function()))) {
                throw new FormatException("a query cannot call " + call.function() + remedy);
            }
        }
        for (SyntaxNode call : parsed.find(node -> node.calls(Functions.OF_PROCESS))) {
            throw new FormatException(
                    "a query cannot call " + call.function() + ", because it runs in many processes: remove the call");
        }
        refuseCatalog(parsed, given);
        Set<String> tables = new TreeSet<>();
        for (String name : parsed.allTableNames()) {
            if (FileReferences.isFileName(name)) {
                throw new FormatException("a query cannot name the file " + name + remedy);
            }
            tables.add(name.replace("\"", "").toLowerCase(Locale.ROOT));
        }
        return new Uses(tables, new CopiedColumns(parsed));
    }

    /** The catalog that a task sees has none of the user's tables. */
    private static void refuseCatalog(SyntaxNode parsed, Collection<String> given) throws FormatException {
        Set<String> own = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        own.addAll(given);
        own.addAll(parsed.allCommonTableNames());
        if (parsed.contains(node -> readsCatalog(node, own))) {
            throw new FormatException("a query cannot read DuckDB's catalog: its tables are " + given
                    + ", and DESCRIBE shows their columns");
        }
    }

    private static boolean readsCatalog(SyntaxNode node, Set<String> ownTables) {
        if (!node.is(NodeType.BASE_TABLE)) {
            return node.is(NodeType.SHOW_REF) && !node.has(Part.QUERY);
        }
        String table = node.tableName();
        return CATALOG_SCHEMAS.contains(node.schemaName().toLowerCase(Locale.ROOT))
                || (CATALOG_PREFIXES.stream().anyMatch(table.toLowerCase(Locale.ROOT)::startsWith)
                        && !ownTables.contains(table));
    }

    String query(SyntaxNode query) throws IOException {
        return duck.value("SELECT json_deserialize_sql("
                + literal("{\"error\":false,\"statements\":[{\"node\":" + JSON.writeValueAsString(query.json()) + "}]}")
                + ")");
    }

    String expression(SyntaxNode expression) throws IOException {
        return query(template.copy().set(Part.SELECT_LIST, SyntaxNode.listOf(List.of(expression))))
                .substring("SELECT ".length());
    }

    /** Returns a query for all columns of a table reference. */
    SyntaxNode selectAll(SyntaxNode table) throws IOException {
        return parse("FROM t").set(Part.FROM_TABLE, table);
    }
}
