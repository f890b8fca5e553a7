package dev.jangada.sql.logical;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.table.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Translates the queries, tables and joins of an exported plan. Used once, by one thread. */
public final class Translator {
    private final List<Table> tables;
    private final Syntax syntax;
    private final Columns columns;
    private final ReaderCasts readerCasts;
    private final FieldUseFinder fields;

    /** The syntax tree of the user's text. */
    private final JsonNode written;

    /** The queries that have failed. Trying them again for each enclosing query would take exponential time. */
    private final IdentityHashMap<JsonNode, NotDistributable> failed = new IdentityHashMap<>();

    /** The common table expressions in scope. */
    private Map<String, Plan.Output> named = Map.of();

    private int opaqueInputs;

    /**
     * The operators of a query, and how they use the fields of its tables.
     *
     * @param showsOrder whether a value shows the order of rows without stating one, as {@code last(x)} does
     */
    public record Result(Plan.Output output, FieldUse fields, boolean showsOrder) {}

    private Translator(Duck duck, BoundQuery query) throws IOException {
        this.tables = query.tables();
        this.syntax = new Syntax(duck);
        this.columns = new Columns(duck, syntax);
        this.written = syntax.serialize(query.text());
        this.readerCasts = ReaderCasts.of(columns, written);
        this.fields = new FieldUseFinder(columns);
    }

    /** Returns the operators of a query. At worst, that is the user's text as one opaque operator. */
    public static Result translate(Duck duck, BoundQuery query) throws IOException {
        Translator translator = new Translator(duck, query);
        Plan.Output output = translator.statement(query);
        translator.fields.use(output.columns());
        return new Result(
                output, translator.fields.finish(translator.written), ImplicitOrder.isUsedBy(translator.written));
    }

    private Plan.Output statement(BoundQuery query) throws IOException {
        try {
            NotDistributable.unless(!query.exported().isEmpty(), "a query whose plan DuckDB cannot export");
            Plan.Output output = query(syntax.parse(query.exported()));
            NotDistributable.unless(
                    types(output.columns()).equals(types(query.result())),
                    "a query whose exported plan has other types");
            return output;
        } catch (NotDistributable e) {
            Map<String, Plan.Output> inputs = new LinkedHashMap<>();
            query.tables()
                    .forEach(table -> inputs.put(
                            identifier(table.name()) + "(" + list(table.columns(), Column::sql) + ")", read(table)));
            inputs.values().forEach(input -> fields.use(input.columns()));
            List<Column> result = columns.like(query.result());
            return new Plan.Output(
                    new Plan.Opaque(
                            "FROM query(" + literal(query.text()) + ")",
                            inputs,
                            result,
                            String.valueOf(e.getMessage())),
                    result);
        }
    }

    private static List<String> types(List<Column> columns) {
        return columns.stream().map(Column::type).toList();
    }

    private Plan.Output read(Table table) {
        List<Column> all = columns.like(table.columns());
        return new Plan.Output(new Plan.Read(table, all, List.of()), all);
    }

    private Plan.Output query(JsonNode node) throws IOException {
        if (failed.containsKey(node)) {
            throw failed.get(node);
        }
        Map<String, Plan.Output> outer = named;
        try {
            named = new HashMap<>(outer);
            for (JsonNode each : node.at("/cte_map/map")) {
                named.put(each.path("key").asText(), commonTable(each));
            }
            return Syntax.is(node, "SELECT_NODE") ? select(node) : setOperation(node);
        } catch (NotDistributable e) {
            named = outer;
            try {
                return opaque(node, String.valueOf(e.getMessage()));
            } catch (NotDistributable alsoFails) {
                failed.put(node, e);
                throw e;
            }
        } finally {
            named = outer;
        }
    }

    private Plan.Output commonTable(JsonNode definition) throws IOException {
        JsonNode body = definition.at("/value/query_node");
        Plan.Output output;
        if (Syntax.is(body, "RECURSIVE_CTE_NODE")) {
            ObjectNode whole =
                    syntax.parse("FROM " + identifier(definition.path("key").asText()));
            whole.putObject("cte_map").putArray("map").add(definition);
            output = opaque(whole, "a recursive query");
        } else {
            output = query(body);
        }
        return isParquetScan(output.plan()) && !Syntax.isVolatile(body)
                ? output
                : new Plan.Output(new Plan.Shared(output), output.columns());
    }

    /** Reading columns again costs less than storing them. */
    private static boolean isParquetScan(Plan plan) {
        return plan instanceof Plan.Read read
                ? read.table().kind() == Table.Kind.PARQUET
                : plan instanceof Plan.Filter filter
                        ? isParquetScan(filter.input())
                        : plan instanceof Plan.Compute compute && isParquetScan(compute.input());
    }

    private Plan.Output select(JsonNode node) throws IOException {
        Syntax.requireOnly(
                node,
                "modifiers|cte_map|select_list|from_table|where_clause|group_expressions|group_sets|aggregate_handling|having|qualify");
        NotDistributable.unless(
                node.path("aggregate_handling").asText().equals("STANDARD_HANDLING"), "an implicit grouping");
        if (node.at("/from_table/type").asText().matches("EMPTY|EXPRESSION_LIST")) {
            return opaque(node, "");
        }
        Block block = readerCasts.note(from(node.path("from_table")), node);
        if (node.hasNonNull("where_clause")) {
            block.filter(fields.use(block.resolve(node.path("where_clause"))));
        }
        ObjectNode later = ((ObjectNode) node).objectNode();
        later.set("select_list", fields.select(block.resolve(node.path("select_list"))));
        for (String clause : List.of("having", "qualify", "modifiers")) {
            later.set(clause, fields.use(block.resolve(node.path(clause))));
        }
        block.aggregate(fields.use(block.resolve(node.path("group_expressions"))), node.path("group_sets"), later);
        if (later.hasNonNull("having")) {
            block.filter(later.path("having"));
        }
        block.windows(later);
        if (later.hasNonNull("qualify")) {
            block.filter(later.path("qualify"));
        }
        return block.finish(later.path("select_list"), later.path("modifiers"));
    }

    private Plan.Output setOperation(JsonNode node) throws IOException {
        Syntax.requireOnly(node, "cte_map|setop_type|setop_all|children");
        String operator =
                node.path("setop_type").asText() + (node.path("setop_all").asBoolean() ? " ALL" : "");
        boolean isUnion = operator.equals("UNION ALL");
        NotDistributable.unless(
                isUnion
                        || (operator.matches("(INTERSECT|EXCEPT).*")
                                && node.path("children").size() == 2),
                "a " + operator);
        List<Column> result = new ArrayList<>();
        List<Plan> inputs = new ArrayList<>();
        for (JsonNode child : node.path("children")) {
            Plan.Output input = query(child);
            result.addAll(inputs.isEmpty() ? columns.like(input.columns()) : List.of());
            NotDistributable.unless(types(input.columns()).equals(types(result)), "a set operation on different types");
            // Unlike joins and groupings, these get no explicit keys, and hash() knows nothing of collations.
            NotDistributable.unless(
                    input.columns().stream()
                            .allMatch(column -> column.collation().isEmpty()),
                    "a set operation with a collation");
            inputs.add(renamed(input, result).plan());
        }
        if (!isUnion) {
            fields.use(result);
        }
        return new Plan.Output(
                isUnion
                        ? new Plan.Union(inputs)
                        : new Plan.SetOperation(operator, inputs.get(0), inputs.get(1), result),
                result);
    }

    private static Plan.Output renamed(Plan.Output input, List<Column> names) {
        Map<Column, Expression> values = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            values.put(names.get(i), Expression.of(input.columns().get(i)));
        }
        return new Plan.Output(new Plan.Compute(input.plan(), values, false), names);
    }

    private Block from(JsonNode table) throws IOException {
        if (Syntax.is(table, "JOIN")) {
            return join(table);
        }
        NotDistributable.unless(!table.hasNonNull("sample"), "a sample");
        Plan.Output output = table(table);
        return new Block(columns, output.plan(), scope(table, output.columns()));
    }

    /** Returns the columns of a table reference by their qualified names. */
    private static Map<String, Column> scope(JsonNode table, List<Column> all) {
        Map<String, Column> scope = new HashMap<>();
        for (int i = 0; i < all.size(); i++) {
            scope.put(
                    table.path("alias").asText() + "."
                            + table.path("column_name_alias").path(i).asText(),
                    all.get(i));
        }
        return scope;
    }

    /** Translates a table reference other than a join, without its sample. */
    private Plan.Output table(JsonNode table) throws IOException {
        Plan.Output common = named.get(table.path("table_name").asText());
        Plan.Output output;
        if (Syntax.is(table, "SUBQUERY")) {
            output = query(table.at("/subquery/node"));
        } else if (Syntax.is(table, "BASE_TABLE") && common != null) {
            output = renamed(common, columns.like(common.columns()));
        } else if (isStub(table)) {
            String file = table.at("/function/arguments/0").findPath("text").asText();
            output = read(tables.get(Integer.parseInt(file.substring(file.lastIndexOf('.') + 1))));
        } else {
            NotDistributable.unless(
                    Functions.GENERATORS.contains(Syntax.function(table.path("function"))),
                    "a table of the kind " + table.path("type").asText());
            String sql = syntax.query(
                    syntax.selectAll(((ObjectNode) table).deepCopy().putNull("sample")));
            List<Column> result = columns.like(columns.describe(sql));
            NotDistributable.unless(!Columns.hasCollation(table, List.of()), "this use of a collation");
            output = new Plan.Output(new Plan.Opaque(sql, Map.of(), result, ""), result);
        }
        NotDistributable.unless(
                table.path("column_name_alias").size() == output.columns().size(),
                "a table without names for its columns");
        return output;
    }

    private static boolean isStub(JsonNode table) {
        return Syntax.function(table.path("function")).equals("read_parquet");
    }

    private Block join(JsonNode node) throws IOException {
        Syntax.requireOnly(
                node, "left|right|condition|join_type|ref_type|is_implicit|nearest_count|nearest_order_type");
        String name = (node.path("ref_type").asText() + "_"
                        + node.path("join_type").asText())
                .replaceFirst("REGULAR_|CROSS_", "");
        JoinKind kind = Stream.of(JoinKind.values())
                .filter(each -> each.name().equals(name))
                .findAny()
                .orElseThrow(() -> new NotDistributable("a join of the kind " + name));
        Block left = from(node.path("left"));
        if (node.path("ref_type").asText().equals("CROSS") && isLateralFunction(node.path("right"))) {
            return lateral(left, node.path("right"));
        }
        Block right = from(node.path("right"));
        Map<String, Column> scope = new HashMap<>(left.scope());
        scope.putAll(right.scope());
        JsonNode condition = fields.use(new Block(columns, left.plan(), scope).resolve(node.path("condition")));
        Set<Column> leftColumns = new HashSet<>(left.scope().values());
        List<Plan.Key> keys = keys(kind, condition, left, right, leftColumns);
        Column mark = columns.create("BOOLEAN", "");
        if (kind == JoinKind.MARK) {
            scope.put(JoinKind.MARKER, mark);
        }
        Expression on = condition.isNull() ? Expression.of("true") : columns.print(condition);
        return new Block(columns, new Plan.Join(kind, left.plan(), right.plan(), leftColumns, on, keys, mark), scope);
    }

    private static boolean isLateralFunction(JsonNode table) {
        return Functions.GENERATORS.contains(Syntax.function(table.path("function")))
                && !table.hasNonNull("sample")
                && table.at("/function/arguments/0/expression").has("column_names");
    }

    private Block lateral(Block left, JsonNode table) throws IOException {
        List<Column> results = left.lateral(
                fields.use(left.resolve(table.path("function"))),
                table.path("with_ordinality").asText().equals("WITH_ORDINALITY"));
        NotDistributable.unless(table.path("column_name_alias").size() == results.size(), "a lateral join");
        Map<String, Column> scope = scope(table, results);
        scope.putAll(left.scope());
        return new Block(columns, left.plan(), scope);
    }

    /** Computes both sides of each equality before the join, with their casts: equal numbers of different types have different hashes. */
    private List<Plan.Key> keys(JoinKind kind, JsonNode condition, Block left, Block right, Set<Column> leftColumns)
            throws IOException {
        List<JsonNode> conjuncts = Syntax.conjuncts(condition);
        List<Plan.Key> keys = new ArrayList<>();
        // For IN, one null anywhere on the right side turns every "false" into "null".
        if (kind == JoinKind.MARK
                && !conjuncts.stream().allMatch(each -> Syntax.is(each, "COMPARE_NOT_DISTINCT_FROM"))) {
            return keys;
        }
        for (JsonNode each : conjuncts) {
            boolean isEqual = Syntax.is(each, "COMPARE_EQUAL");
            List<Column> first = columns.readBy(each.path("left"));
            List<Column> second = columns.readBy(each.path("right"));
            if ((isEqual || Syntax.is(each, "COMPARE_NOT_DISTINCT_FROM"))
                    && !first.isEmpty()
                    && !second.isEmpty()
                    && leftColumns.containsAll(first)
                    && Collections.disjoint(leftColumns, second)) {
                Column leftKey = left.compute(List.of(each.path("left"))).get(0);
                Column rightKey = right.compute(List.of(each.path("right"))).get(0);
                leftColumns.add(leftKey);
                if (leftKey.type().equals(rightKey.type())) {
                    keys.add(new Plan.Key(leftKey, isEqual ? "=" : "IS NOT DISTINCT FROM", rightKey));
                }
            }
        }
        return keys;
    }

    /** Leaves a query to one task. The tables and subqueries in it are still distributed where that is possible. */
    private Plan.Output opaque(JsonNode node, String reason) throws IOException {
        JsonNode copy = node.deepCopy();
        Map<String, Plan.Output> inputs = new LinkedHashMap<>();
        Map<String, Plan.Output> outer = named;
        named = new HashMap<>(outer);
        node.findValues("key").forEach(inner -> named.remove(inner.asText()));
        cutInputs(node, copy, inputs);
        named = outer;
        String sql = syntax.query(copy);
        String empty = list(
                inputs.entrySet(),
                input -> input.getKey() + " AS ("
                        + Column.noRows(input.getValue().columns()) + ")");
        List<Column> result =
                columns.like(columns.describe((inputs.isEmpty() ? "" : "WITH " + empty) + " FROM (" + sql + ")"));
        List<Column> read = inputs.values().stream()
                .flatMap(input -> input.columns().stream())
                .toList();
        fields.use(read);
        NotDistributable.unless(!Columns.hasCollation(copy, read), "this use of a collation");
        return new Plan.Output(
                new Plan.Opaque(
                        sql,
                        inputs,
                        result,
                        reason.isEmpty() && !inputs.isEmpty() ? "a subquery that DuckDB has not flattened" : reason),
                result);
    }

    /** Replaces each largest table that can be translated by a name, in the copy of a tree. */
    private void cutInputs(JsonNode node, JsonNode copy, Map<String, Plan.Output> inputs) throws IOException {
        if (node.has("column_name_alias")) {
            try {
                Plan.Output input = table(node);
                String name = "__input" + opaqueInputs++;
                inputs.put(name, input);
                ObjectNode reference = (ObjectNode) syntax.parse("FROM " + name).path("from_table");
                ((ObjectNode) copy)
                        .retain("alias", "column_name_alias", "sample")
                        .setAll(reference.remove(List.of("alias", "column_name_alias", "sample")));
                return;
            } catch (NotDistributable e) {
                NotDistributable.unless(!isStub(node), String.valueOf(e.getMessage()));
            }
        }
        Iterator<JsonNode> copies = copy.iterator();
        for (JsonNode child : node) {
            cutInputs(child, copies.next(), inputs);
        }
    }
}
