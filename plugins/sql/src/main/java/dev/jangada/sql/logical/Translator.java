package dev.jangada.sql.logical;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlType;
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

/** Translates the queries, tables and joins of an exported plan. Used once, by one thread. */
public final class Translator {
    /** The start of the call with which a task runs the user's own text. */
    public static final String WHOLE_QUERY = "FROM query(";

    private static final Set<String> BINARY_SET_OPERATORS =
            Set.of("INTERSECT", "INTERSECT ALL", "EXCEPT", "EXCEPT ALL");

    private final List<Table> tables;
    private final Syntax syntax;
    private final Columns columns;
    private final FieldUseFinder fields;

    /** The syntax tree of the user's text. */
    private final SyntaxNode written;

    /** The queries that have failed. Trying them again for each enclosing query would take exponential time. */
    private final IdentityHashMap<Object, NotDistributable> failed = new IdentityHashMap<>();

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
        this.written = syntax.statements(query.bodies());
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
                            WHOLE_QUERY + literal(query.text()) + ")", inputs, result, String.valueOf(e.getMessage())),
                    result);
        }
    }

    private static List<SqlType> types(List<Column> columns) {
        return columns.stream().map(Column::type).toList();
    }

    private Plan.Output read(Table table) {
        List<Column> all = columns.like(table.columns());
        return new Plan.Output(new Plan.Read(table, all), all);
    }

    private Plan.Output query(SyntaxNode node) throws IOException {
        if (failed.containsKey(node.identity())) {
            throw failed.get(node.identity());
        }
        Map<String, Plan.Output> outer = named;
        try {
            named = new HashMap<>(outer);
            for (SyntaxNode each : node.commonTables()) {
                named.put(each.commonTableName(), commonTable(each));
            }
            return node.is(NodeType.SELECT_NODE) ? select(node) : setOperation(node);
        } catch (NotDistributable e) {
            named = outer;
            try {
                return opaque(node, String.valueOf(e.getMessage()));
            } catch (NotDistributable alsoFails) {
                failed.put(node.identity(), e);
                throw e;
            }
        } finally {
            named = outer;
        }
    }

    private Plan.Output commonTable(SyntaxNode definition) throws IOException {
        SyntaxNode body = definition.commonTableQuery();
        Plan.Output output;
        if (body.is(NodeType.RECURSIVE_CTE_NODE)) {
            SyntaxNode whole = syntax.parse("FROM " + identifier(definition.commonTableName()));
            whole.setCommonTable(definition);
            output = opaque(whole, "a recursive query");
        } else {
            output = query(body);
        }
        return isParquetScan(output.plan()) && !body.isVolatile()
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

    private Plan.Output select(SyntaxNode node) throws IOException {
        node.requireOnly(
                Part.MODIFIERS,
                Part.CTE_MAP,
                Part.SELECT_LIST,
                Part.FROM_TABLE,
                Part.WHERE_CLAUSE,
                Part.GROUP_EXPRESSIONS,
                Part.GROUP_SETS,
                Part.AGGREGATE_HANDLING,
                Part.HAVING,
                Part.QUALIFY);
        NotDistributable.unless(!node.groupsImplicitly(), "an implicit grouping");
        SyntaxNode table = node.get(Part.FROM_TABLE);
        if (table.is(NodeType.EMPTY) || table.is(NodeType.EXPRESSION_LIST)) {
            return opaque(node, "");
        }
        Block block = from(table);
        if (node.has(Part.WHERE_CLAUSE)) {
            block.filter(fields.use(block.resolve(node.get(Part.WHERE_CLAUSE))));
        }
        SyntaxNode later = SyntaxNode.create();
        later.set(Part.SELECT_LIST, fields.select(block.resolve(node.get(Part.SELECT_LIST))));
        for (Part clause : List.of(Part.HAVING, Part.QUALIFY, Part.MODIFIERS)) {
            later.set(clause, fields.use(block.resolve(node.get(clause))));
        }
        block.aggregate(fields.use(block.resolve(node.get(Part.GROUP_EXPRESSIONS))), node.get(Part.GROUP_SETS), later);
        if (later.has(Part.HAVING)) {
            block.filter(later.get(Part.HAVING));
        }
        block.windows(later);
        if (later.has(Part.QUALIFY)) {
            block.filter(later.get(Part.QUALIFY));
        }
        return block.finish(later.get(Part.SELECT_LIST), later.get(Part.MODIFIERS));
    }

    private Plan.Output setOperation(SyntaxNode node) throws IOException {
        node.requireOnly(Part.CTE_MAP, Part.SETOP_TYPE, Part.SETOP_ALL, Part.CHILDREN);
        String operator = node.setOperator();
        boolean isUnion = operator.equals("UNION ALL");
        NotDistributable.unless(
                isUnion
                        || (BINARY_SET_OPERATORS.contains(operator)
                                && node.get(Part.CHILDREN).size() == 2),
                "a " + operator);
        List<Column> result = new ArrayList<>();
        List<Plan> inputs = new ArrayList<>();
        for (SyntaxNode child : node.get(Part.CHILDREN)) {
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

    private Block from(SyntaxNode table) throws IOException {
        if (table.is(NodeType.JOIN)) {
            return join(table);
        }
        NotDistributable.unless(!table.has(Part.SAMPLE), "a sample");
        Plan.Output output = table(table);
        return new Block(columns, output.plan(), scope(table, output.columns()));
    }

    /** Returns the columns of a table reference by their qualified names. */
    private static Map<String, Column> scope(SyntaxNode table, List<Column> all) {
        Map<String, Column> scope = new HashMap<>();
        List<String> names = table.columnAliases();
        for (int i = 0; i < all.size(); i++) {
            scope.put(table.alias() + "." + names.get(i), all.get(i));
        }
        return scope;
    }

    /** Translates a table reference other than a join, without its sample. */
    private Plan.Output table(SyntaxNode table) throws IOException {
        Plan.Output common = named.get(table.tableName());
        Plan.Output output;
        if (table.is(NodeType.SUBQUERY)) {
            output = query(table.subquery());
        } else if (table.is(NodeType.BASE_TABLE) && common != null) {
            output = renamed(common, columns.like(common.columns()));
        } else if (isStub(table)) {
            String file = table.get(Part.FUNCTION).argument(0).firstConstant();
            output = read(tables.get(Integer.parseInt(file.substring(file.lastIndexOf('.') + 1))));
        } else {
            NotDistributable.unless(
                    table.get(Part.FUNCTION).calls(Functions.GENERATORS), "a table of the kind " + table.typeName());
            String sql = syntax.query(syntax.selectAll(table.without(Part.SAMPLE)));
            List<Column> result = columns.like(columns.describe(sql));
            NotDistributable.unless(!Columns.hasCollation(table, List.of()), "this use of a collation");
            output = new Plan.Output(new Plan.Opaque(sql, Map.of(), result, ""), result);
        }
        NotDistributable.unless(
                table.columnAliases().size() == output.columns().size(), "a table without names for its columns");
        return output;
    }

    private static boolean isStub(SyntaxNode table) {
        return table.get(Part.FUNCTION).function().equals("read_parquet");
    }

    private Block join(SyntaxNode node) throws IOException {
        node.requireOnly(
                Part.LEFT,
                Part.RIGHT,
                Part.CONDITION,
                Part.JOIN_TYPE,
                Part.REF_TYPE,
                Part.IS_IMPLICIT,
                Part.NEAREST_COUNT,
                Part.NEAREST_ORDER_TYPE);
        JoinKind kind = node.joinKind();
        Block left = from(node.get(Part.LEFT));
        if (node.isCrossJoin() && isLateralFunction(node.get(Part.RIGHT))) {
            return lateral(left, node.get(Part.RIGHT));
        }
        Block right = from(node.get(Part.RIGHT));
        Map<String, Column> scope = new HashMap<>(left.scope());
        scope.putAll(right.scope());
        SyntaxNode condition = fields.use(new Block(columns, left.plan(), scope).resolve(node.get(Part.CONDITION)));
        Set<Column> leftColumns = new HashSet<>(left.scope().values());
        List<Plan.Key> keys = keys(kind, condition, left, right, leftColumns);
        Column mark = columns.create(SqlType.BOOLEAN, "");
        if (kind == JoinKind.MARK) {
            scope.put(JoinKind.MARKER, mark);
        }
        Expression on = condition.isNull() ? Expression.of("true") : columns.print(condition);
        return new Block(columns, new Plan.Join(kind, left.plan(), right.plan(), leftColumns, on, keys, mark), scope);
    }

    private static boolean isLateralFunction(SyntaxNode table) {
        return table.get(Part.FUNCTION).calls(Functions.GENERATORS)
                && !table.has(Part.SAMPLE)
                && table.get(Part.FUNCTION).argument(0).is(NodeType.COLUMN_REF);
    }

    private Block lateral(Block left, SyntaxNode table) throws IOException {
        List<Column> results = left.lateral(fields.use(left.resolve(table.get(Part.FUNCTION))), table.hasOrdinality());
        NotDistributable.unless(table.columnAliases().size() == results.size(), "a lateral join");
        Map<String, Column> scope = scope(table, results);
        scope.putAll(left.scope());
        return new Block(columns, left.plan(), scope);
    }

    /**
     * Computes both sides of each equality before the join, with their casts: equal numbers of different types have
     * different hashes.
     */
    private List<Plan.Key> keys(JoinKind kind, SyntaxNode condition, Block left, Block right, Set<Column> leftColumns)
            throws IOException {
        List<SyntaxNode> conjuncts = condition.conjuncts();
        List<Plan.Key> keys = new ArrayList<>();
        // For IN, one null anywhere on the right side turns every "false" into "null".
        if (kind == JoinKind.MARK
                && !conjuncts.stream().allMatch(each -> each.is(NodeType.COMPARE_NOT_DISTINCT_FROM))) {
            return keys;
        }
        for (SyntaxNode each : conjuncts) {
            boolean isEqual = each.is(NodeType.COMPARE_EQUAL);
            List<Column> first = columns.readBy(each.get(Part.LEFT));
            List<Column> second = columns.readBy(each.get(Part.RIGHT));
            if ((isEqual || each.is(NodeType.COMPARE_NOT_DISTINCT_FROM))
                    && !first.isEmpty()
                    && !second.isEmpty()
                    && leftColumns.containsAll(first)
                    && Collections.disjoint(leftColumns, second)) {
                Column leftKey = left.compute(List.of(each.get(Part.LEFT))).get(0);
                Column rightKey = right.compute(List.of(each.get(Part.RIGHT))).get(0);
                leftColumns.add(leftKey);
                if (leftKey.type().equals(rightKey.type())) {
                    keys.add(new Plan.Key(leftKey, isEqual ? "=" : "IS NOT DISTINCT FROM", rightKey));
                }
            }
        }
        return keys;
    }

    /** Leaves a query to one task. The tables and subqueries in it are still distributed where that is possible. */
    private Plan.Output opaque(SyntaxNode node, String reason) throws IOException {
        SyntaxNode copy = node.copy();
        Map<String, Plan.Output> inputs = new LinkedHashMap<>();
        Map<String, Plan.Output> outer = named;
        named = new HashMap<>(outer);
        node.allCommonTableNames().forEach(named::remove);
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
    private void cutInputs(SyntaxNode node, SyntaxNode copy, Map<String, Plan.Output> inputs) throws IOException {
        if (node.isTable()) {
            try {
                Plan.Output input = table(node);
                String name = "__input" + opaqueInputs++;
                inputs.put(name, input);
                copy.replaceTable(syntax.parse("FROM " + name).get(Part.FROM_TABLE));
                return;
            } catch (NotDistributable e) {
                NotDistributable.unless(!isStub(node), String.valueOf(e.getMessage()));
            }
        }
        Iterator<SyntaxNode> copies = copy.iterator();
        for (SyntaxNode child : node) {
            cutInputs(child, copies.next(), inputs);
        }
    }
}
