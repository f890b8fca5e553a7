package dev.jangada.sql.logical;

import static dev.jangada.sql.duck.SqlText.list;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.table.TableAccess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the operators of one query block, clause by clause. Each method replaces the parts of its trees that it has
 * computed by references to columns. Owned by one thread.
 */
final class Block {
    private final Columns columns;

    /** The visible columns, by names such as {@code r3.c0}. */
    private final Map<String, Column> scope;

    private Plan plan;

    Block(Columns columns, Plan input, Map<String, Column> scope) {
        this.columns = columns;
        this.plan = input;
        this.scope = scope;
    }

    Plan plan() {
        return plan;
    }

    Map<String, Column> scope() {
        return scope;
    }

    /** Returns a copy of a tree that refers to columns by their unique names. */
    JsonNode resolve(JsonNode original) throws NotDistributable {
        JsonNode tree = original.deepCopy();
        NotDistributable.unless(
                Syntax.find(tree, node -> node.path("class").asText().matches("SUBQUERY|STAR|POSITIONAL_REFERENCE"))
                        .isEmpty(),
                "a subquery that DuckDB has not flattened");
        Set<String> parameters = new HashSet<>();
        tree.findValues("lhs")
                .forEach(lambda -> lambda.findValues("column_names")
                        .forEach(names -> parameters.add(names.path(0).asText())));
        for (JsonNode reference : tree.findValues("column_names")) {
            ArrayNode names = (ArrayNode) reference; // Any name after the second is a field of a struct.
            String first = names.get(0).asText();
            Column column = scope.get(
                    names.size() == 1 ? first : first + "." + names.get(1).asText());
            NotDistributable.unless((column == null) == parameters.contains(first), "a lateral join");
            if (column != null) {
                if (names.size() > 1) {
                    names.remove(0);
                }
                names.set(0, column.name());
            }
        }
        return tree;
    }

    /** Computes expressions, and returns their columns. */
    List<Column> compute(List<? extends JsonNode> trees) throws IOException {
        boolean unnests = trees.stream()
                .anyMatch(
                        tree -> !Syntax.find(tree, node -> Syntax.function(node).matches("unnest|unlist"))
                                .isEmpty());
        Map<Column, Expression> values = columns.define(trees);
        plan = values.isEmpty() ? plan : new Plan.Compute(plan, values, unnests);
        return trees.stream().map(tree -> columns.readBy(tree).get(0)).toList();
    }

    /** Joins each row with the rows of a table function, and returns its columns. */
    List<Column> lateral(JsonNode call, boolean withOrdinality) throws IOException {
        List<Column> arguments = compute(inputs(call));
        NotDistributable.unless(!Columns.hasCollation(call, arguments), "this use of a collation");
        // DuckDB 2.0 fails on WITH ORDINALITY for json_each and json_tree. Their column "id" has the same order.
        boolean isJson = Syntax.function(call).startsWith("json_");
        Expression printed = columns.print(call);
        Expression function = new Expression(printed.sql() + (isJson ? "" : " WITH ORDINALITY"), printed.columns());
        List<Column> named = columns.describe(
                "SELECT __rows.* FROM (" + Column.noRows(function.columns()) + "), " + function.sql() + " __rows");
        List<Column> results = columns.like(named);
        int ordinal = isJson ? named.stream().map(Column::name).toList().indexOf("id") : named.size() - 1;
        if (Syntax.function(call).equals("unnest") && call.path("arguments").size() == 1 && results.size() == 2) {
            Column list = arguments.get(0); // In the select list, unnest needs neither a join nor a sort.
            Map<Column, Expression> values = new LinkedHashMap<>();
            values.put(results.get(0), Expression.of("unnest(" + list.sql() + ")", list));
            values.put(results.get(1), Expression.of("unnest(generate_series(1, len(" + list.sql() + ")))", list));
            plan = new Plan.Compute(plan, values, true);
        } else {
            plan = new Plan.Lateral(plan, function, results, results.get(ordinal));
        }
        return isJson || withOrdinality ? results : results.subList(0, ordinal);
    }

    void filter(JsonNode condition) throws IOException {
        List<Expression> implied = new ArrayList<>();
        List<TableAccess.Bound> bounds = new ArrayList<>();
        for (JsonNode each : Syntax.isVolatile(condition) ? List.<JsonNode>of() : Syntax.conjuncts(condition)) {
            implied.add(columns.print(each));
            String type = each.path("type").asText();
            if (type.matches("COMPARE_(EQUAL|GREATERTHAN.*)")) {
                bound(each.path("left"), true, each.path("right"), bounds);
            }
            if (type.matches("COMPARE_(EQUAL|LESSTHAN.*)")) {
                bound(each.path("left"), false, each.path("right"), bounds);
            } else if (type.equals("COMPARE_BETWEEN")) {
                bound(each.path("input"), true, each.path("lower"), bounds);
                bound(each.path("input"), false, each.path("upper"), bounds);
            }
        }
        plan = new Plan.Filter(plan, columns.print(condition), implied, bounds);
    }

    /** The statistics of other types are truncated, or leave out NaN. */
    private void bound(JsonNode value, boolean isLower, JsonNode limit, List<TableAccess.Bound> bounds)
            throws IOException {
        if (value.path("column_names").size() == 1 && columns.readBy(limit).isEmpty()) {
            Column column = columns.readBy(value).get(0);
            if (column.type().matches("SMALLINT|INTEGER|BIGINT|DATE|TIMESTAMP( WITH TIME ZONE)?")) {
                bounds.add(new TableAccess.Bound(
                        column, isLower, columns.print(limit).sql()));
            }
        }
    }

    /** Groups the rows, if there are keys or the later clauses call aggregates. */
    void aggregate(JsonNode groups, JsonNode sets, JsonNode later) throws IOException {
        List<ObjectNode> calls = Syntax.find(later, Block::isAggregate);
        if (calls.isEmpty() && groups.isEmpty() && sets.isEmpty()) {
            return;
        }
        plan = calls.stream().anyMatch(ImplicitOrder::isCall) ? asDistinct(plan) : plan;
        boolean isSorted = PlanProperties.isSorted(plan);
        List<JsonNode> written = Syntax.elements(groups.deepCopy());
        NotDistributable.unless(
                written.stream().noneMatch(key -> Syntax.is(key, "VALUE_CONSTANT")), "a grouping by position");
        List<Column> keys = new ArrayList<>(compute(Syntax.elements(groups)));
        compute(calls.stream().flatMap(call -> inputs(call).stream()).toList());
        Function<JsonNode, Integer> indexOfKey = node -> node.has("class") && !written.isEmpty()
                ? written.indexOf(((ObjectNode) node).deepCopy().put("alias", ""))
                : -1;
        Map<Column, Expression> derived = new LinkedHashMap<>();
        List<ObjectNode> groupings = Syntax.find(later, node -> Syntax.is(node, "GROUPING_FUNCTION"));
        if (sets.size() > 1 || sets.path(0).size() < keys.size() || !groupings.isEmpty()) {
            GroupingSets expanded = new GroupingSets(columns, sets);
            plan = expanded.expand(plan, keys, calls);
            for (JsonNode call : groupings) {
                Column bits = columns.create("BIGINT", "");
                derived.put(
                        bits,
                        expanded.grouping(Syntax.elements(call.path("children")).stream()
                                .map(indexOfKey)
                                .toList()));
                Syntax.replace(call, bits);
            }
        }
        if (isSorted) {
            keepFirstOccurrences(keys, calls);
        }
        if (!keys.isEmpty()) {
            calls.forEach(Block::keepOrder);
        }
        List<Plan.Call> defined = defineAggregates(calls, derived);
        Syntax.find(later, node -> indexOfKey.apply(node) >= 0)
                .forEach(node -> Syntax.replace(node, keys.get(indexOfKey.apply(node))));
        for (Column read : columns.readBy(later)) {
            NotDistributable.unless(
                    keys.contains(read)
                            || derived.containsKey(read)
                            || defined.stream().anyMatch(call -> call.result().equals(read)),
                    "an unknown aggregate");
        }
        plan = new Plan.Compute(
                new Plan.Aggregate(plan, keys.stream().distinct().toList(), defined, false), derived, false);
    }

    /** Makes the order of an aggregate's input explicit. When a grouping spills, DuckDB merges its partial results in another order. */
    private static void keepOrder(ObjectNode call) {
        if (Functions.POSITIONAL.contains(Syntax.function(call))
                && !call.path("distinct").asBoolean()
                && call.at("/order_bys/orders").isEmpty()) {
            addRowNumber(call.withArray("/order_bys/orders"));
        }
    }

    private static void addRowNumber(ArrayNode orders) {
        ObjectNode order = orders.addObject().put("type", "ASCENDING").put("null_order", "NULLS LAST");
        Syntax.replace(order.putObject("expression"), Plan.ROW_NUMBER);
    }

    /** DuckDB plans most calls such as {@code list(DISTINCT x)} as two groupings. This lets the first keep the order of a sorted input. */
    private static Plan asDistinct(Plan input) {
        if (input instanceof Plan.Compute compute && !compute.unnests()) {
            return new Plan.Compute(asDistinct(compute.input()), compute.values(), false);
        }
        return input instanceof Plan.Aggregate groups
                        && groups.calls().isEmpty()
                        && !groups.keys().isEmpty()
                        && PlanProperties.isSorted(groups.input())
                ? new Plan.Aggregate(groups.input(), groups.keys(), List.of(), true)
                : input;
    }

    /** Replaces {@code DISTINCT} in calls such as {@code list} by a filter for the first row of each value, which keeps their order. */
    private void keepFirstOccurrences(List<Column> keys, List<ObjectNode> calls) {
        List<Plan.Call> filters = new ArrayList<>();
        for (ObjectNode call : calls) {
            List<Column> read = new ArrayList<>(columns.readBy(call));
            if (Functions.POSITIONAL.contains(Syntax.function(call))
                    && call.path("distinct").asBoolean()
                    && call.at("/order_bys/orders").isEmpty()
                    && !read.isEmpty()
                    && !Columns.hasCollation(call, read)) {
                read.addAll(keys);
                String isFirst = "row_number() OVER (PARTITION BY " + list(read, Column::sql) + " ORDER BY "
                        + Plan.ROW_NUMBER.sql() + ") = 1"
                        + list(columns.readBy(call.path("filter")), written -> " AND " + written.sql());
                read.add(Plan.ROW_NUMBER);
                Column filter = columns.create("BOOLEAN", "");
                filters.add(new Plan.Call(filter, new Expression(isFirst, read), Optional.empty(), true));
                Syntax.replace(call.put("distinct", false).putObject("filter"), filter);
            }
        }
        if (!filters.isEmpty()) {
            List<Plan.SortKey> order = List.of(Plan.SortKey.ascending(Plan.ROW_NUMBER));
            plan = new Plan.Window(plan, keys.stream().distinct().toList(), filters, order, false);
        }
    }

    private static boolean isAggregate(JsonNode node) {
        return Syntax.is(node, "FUNCTION") && Functions.AGGREGATES.contains(Syntax.function(node));
    }

    /** Returns the arguments, sort keys and filter of a call. Some functions need their constants as such, so those are left out. */
    private List<JsonNode> inputs(JsonNode call) {
        Stream<JsonNode> listed = Stream.of("/arguments", "/order_bys/orders")
                .flatMap(list -> Syntax.elements(call.at(list)).stream())
                .map(each -> each.path("expression"));
        return Stream.concat(
                        listed.filter(each -> !columns.readBy(each).isEmpty()),
                        Stream.of(call.path("filter")).filter(JsonNode::isObject))
                .toList();
    }

    /** Defines aggregates. An average of numbers is derived from a sum and a count, which can be merged. */
    private List<Plan.Call> defineAggregates(List<ObjectNode> calls, Map<Column, Expression> derived)
            throws IOException {
        List<Plan.Call> defined = new ArrayList<>();
        List<ObjectNode> others = new ArrayList<>();
        for (ObjectNode call : calls) {
            List<Column> read = columns.readBy(call.path("arguments"));
            if (Syntax.function(call).matches("avg|mean")
                    && read.size() == 1
                    && read.get(0).type().matches("DOUBLE|SMALLINT|INTEGER|BIGINT|DECIMAL.*")) {
                List<Plan.Call> parts = define(List.of(renamed(call, "sum"), renamed(call, "count")));
                Column sum = parts.get(0).result();
                Column count = parts.get(1).result();
                Column average = columns.create("DOUBLE", "");
                derived.put(average, Expression.of(average.cast(sum.sql()) + " / " + count.sql(), sum, count));
                defined.addAll(parts);
                Syntax.replace(call, average);
            } else {
                others.add(call);
            }
        }
        defined.addAll(define(others));
        return defined;
    }

    private static ObjectNode renamed(ObjectNode call, String function) {
        ObjectNode copy =
                call.deepCopy().put("function_name", function).put("schema", "").put("catalog", "");
        copy.putObject("qualified_name").putArray("path").add(function);
        return copy;
    }

    private List<Plan.Call> define(List<ObjectNode> calls) throws IOException {
        Iterator<ObjectNode> originals =
                calls.stream().map(ObjectNode::deepCopy).toList().iterator();
        List<Plan.Call> defined = new ArrayList<>();
        columns.define(calls).forEach((result, expression) -> {
            JsonNode call = originals.next();
            String name = Syntax.function(call);
            Optional<String> merge = Functions.ADDITIVE.contains(name)
                    ? Optional.of("sum")
                    : Optional.of(name).filter(Functions.SELF_MERGING::contains);
            boolean isPlain = !call.path("distinct").asBoolean()
                    && call.at("/order_bys/orders").isEmpty()
                    && call.path("arguments").size() <= 1;
            boolean isExact = !result.hasEqualForms()
                    || columns.readBy(call.path("arguments")).stream().noneMatch(Column::hasEqualForms);
            boolean ignoresOrder = (merge.isPresent() || Functions.COMMUTATIVE.contains(name))
                    && isExact
                    && !Syntax.hasFrameOfRows(call);
            defined.add(new Plan.Call(
                    result,
                    expression,
                    merge.filter(each -> isPlain),
                    !ignoresOrder || (merge.isPresent() && result.hasEqualForms())));
        });
        return defined;
    }

    /** Computes the window functions in some clauses. Those that show the order of the input come before any that change it. */
    void windows(JsonNode later) throws IOException {
        Predicate<JsonNode> isWindow = node -> node.path("class").asText().equals("WINDOW");
        windows(Syntax.find(later, isWindow.and(ImplicitOrder::isCall)));
        windows(Syntax.find(later, isWindow));
    }

    /** Adds an operator for each partitioning. Calls that need no sort come first. */
    private void windows(List<ObjectNode> calls) throws IOException {
        Map<JsonNode, List<ObjectNode>> byPartitions =
                new LinkedHashMap<>(Map.of(NullNode.getInstance(), new ArrayList<>()));
        for (ObjectNode call : calls) {
            boolean sorts =
                    !call.path("partitions").isEmpty() || !call.path("orders").isEmpty();
            byPartitions
                    .computeIfAbsent(
                            sorts ? call.path("partitions").deepCopy() : NullNode.getInstance(),
                            absent -> new ArrayList<>())
                    .add(call);
        }
        byPartitions.values().removeIf(List::isEmpty);
        for (var window : byPartitions.entrySet()) {
            JsonNode partitions = window.getKey().deepCopy();
            List<Column> keys =
                    compute(Syntax.elements(partitions)).stream().distinct().toList();
            for (ObjectNode call : window.getValue()) {
                call.putArray("partitions").addAll(Syntax.elements(partitions));
                compute(inputs(call));
            }
            window(keys, window.getValue(), partitions.isNull());
        }
    }

    /** Adds calls with the same partitions. The first {@code ORDER BY} among them orders the result, and its row numbers break ties. */
    private void window(List<Column> keys, List<ObjectNode> calls, boolean keepsOrder) throws IOException {
        List<JsonNode> orders = calls.stream()
                .map(call -> Syntax.elements(call.path("orders").deepCopy()))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(List.of());
        Optional<ObjectNode> number = calls.stream()
                .filter(call -> Syntax.function(call).equals("row_number")
                        && !orders.isEmpty()
                        && call.path("arg_orders").isEmpty()
                        && Syntax.elements(call.path("orders")).equals(orders))
                .findFirst();
        if (!keepsOrder) {
            calls.stream().filter(ImplicitOrder::isCall).forEach(Block::keepOrderOfPartition);
        }
        List<Plan.Call> defined = define(calls);
        List<Plan.SortKey> order = number.isPresent()
                ? List.of(Plan.SortKey.ascending(columns.readBy(number.get()).get(0)))
                : sortKeys(
                        orders,
                        compute(orders.stream()
                                .map(each -> each.path("expression"))
                                .toList()));
        plan = new Plan.Window(plan, keys, defined, order, keepsOrder);
    }

    /**
     * Orders a window by its input, because the sort with which DuckDB forms partitions is not stable. All rows of a partition were peers
     * before, so a frame that ended with the peers now ends with the partition. Other frames that refer to peers stay as they are.
     */
    private static void keepOrderOfPartition(ObjectNode call) {
        String start = call.path("start").asText().replaceFirst("CURRENT_ROW_(RANGE|GROUPS)", "UNBOUNDED_PRECEDING");
        String end = call.path("end").asText().replaceFirst("CURRENT_ROW_(RANGE|GROUPS)", "UNBOUNDED_FOLLOWING");
        if (Stream.of(start, end).allMatch(bound -> bound.matches("UNBOUNDED_.*|.*_ROWS"))
                && call.path("exclude_clause").asText().matches("NO_OTHER|CURRENT_ROW")) {
            addRowNumber(call.put("start", start).put("end", end).putArray("orders"));
        }
    }

    /** Computes the select list, and applies {@code DISTINCT ON}, {@code ORDER BY} and {@code LIMIT}. */
    Plan.Output finish(JsonNode selected, JsonNode modifiers) throws IOException {
        String kinds = list(
                        Syntax.elements(modifiers),
                        each -> each.path("type").asText().replace("_MODIFIER", "")) + ", ";
        NotDistributable.unless(kinds.matches("(DISTINCT, )?(ORDER, )?(LIMIT, )?|, "), "the clauses " + kinds);
        Map<String, JsonNode> clauses = new HashMap<>();
        modifiers.forEach(each -> each.properties().forEach(field -> clauses.put(field.getKey(), field.getValue())));
        List<JsonNode> orders = Syntax.elements(clauses.getOrDefault("orders", NullNode.getInstance()));
        List<JsonNode> trees = new ArrayList<>(
                orders.stream().map(order -> order.path("expression")).toList());
        trees.addAll(Syntax.elements(clauses.getOrDefault("distinct_on_targets", NullNode.getInstance())));
        NotDistributable.unless(
                trees.stream().noneMatch(key -> Syntax.is(key, "VALUE_CONSTANT")), "a sort by position");
        int first = trees.size();
        trees.addAll(Syntax.elements(selected));
        // DuckDB computes a sort key only once if it is also selected, which matters for random().
        NotDistributable.unless(
                trees.stream().limit(first).noneMatch(Syntax::isVolatile) || !Syntax.isVolatile(selected),
                "a volatile sort key");
        List<Column> all = compute(trees);
        if (kinds.contains("DISTINCT")) {
            all = distinct(
                    all, all.subList(orders.size(), first > orders.size() ? first : all.size()), sortKeys(orders, all));
        }
        plan = orders.isEmpty() ? plan : new Plan.Sort(plan, sortKeys(orders, all));
        if (kinds.contains("LIMIT")) {
            JsonNode limit = modifiers.get(modifiers.size() - 1);
            NotDistributable.unless(limit.path("limit_type").asText().equals("ROW_COUNT"), "a limit in percent");
            plan = new Plan.Limit(plan, number(limit.path("limit"), Plan.Limit.NONE), number(limit.path("offset"), 0));
        }
        return new Plan.Output(plan, all.subList(first, all.size()));
    }

    private static List<Plan.SortKey> sortKeys(List<JsonNode> orders, List<Column> values) {
        return IntStream.range(0, orders.size())
                .mapToObj(i -> new Plan.SortKey(
                        values.get(i),
                        (Syntax.is(orders.get(i), "DESCENDING") ? "DESC" : "ASC")
                                + (orders.get(i).path("null_order").asText().endsWith("FIRST")
                                        ? " NULLS FIRST"
                                        : " NULLS LAST")))
                .toList();
    }

    /** Keeps the first row of each key, and returns the columns that replace {@code all}. */
    private List<Column> distinct(List<Column> all, List<Column> keys, List<Plan.SortKey> written) {
        List<Plan.SortKey> order = new ArrayList<>(written);
        order.add(Plan.SortKey.ascending(Plan.ROW_NUMBER));
        String sorted = " ORDER BY " + list(order, Plan.SortKey::sql);
        Map<Column, Plan.Call> firsts = new LinkedHashMap<>();
        all.stream().filter(column -> !keys.contains(column)).distinct().forEach(column -> {
            List<Column> read = Stream.concat(Stream.of(column), order.stream().map(Plan.SortKey::column))
                    .toList();
            Expression first = new Expression("first(" + column.sql() + sorted + ")", read);
            firsts.put(
                    column,
                    new Plan.Call(columns.create(column.type(), column.collation()), first, Optional.empty(), true));
        });
        plan = new Plan.Aggregate(plan, keys.stream().distinct().toList(), List.copyOf(firsts.values()), true);
        return all.stream()
                .map(column -> firsts.containsKey(column) ? firsts.get(column).result() : column)
                .toList();
    }

    private static long number(JsonNode constant, long absent) throws NotDistributable {
        String digits = (Syntax.is(constant, "OPERATOR_CAST") ? constant.path("child") : constant)
                .at("/literal/text")
                .asText();
        NotDistributable.unless(constant.isNull() || digits.matches("\\d{1,18}"), "a computed limit");
        return constant.isNull() ? absent : Long.parseLong(digits);
    }
}
