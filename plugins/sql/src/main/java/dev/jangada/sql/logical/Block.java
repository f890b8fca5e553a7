package dev.jangada.sql.logical;

import static dev.jangada.sql.duck.SqlText.list;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.duck.TypeKind;
import dev.jangada.sql.table.TableAccess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the operators of one query block, clause by clause. Each method replaces the parts of its trees that it has
 * computed by references to columns. Owned by one thread.
 */
final class Block {
    /** The modifiers that a query can have, in the order in which they apply. */
    private static final List<NodeType> MODIFIERS =
            List.of(NodeType.DISTINCT_MODIFIER, NodeType.ORDER_MODIFIER, NodeType.LIMIT_MODIFIER);

    /** The types whose statistics in Parquet are exact. Those of other types are truncated, or leave out NaN. */
    private static final Set<TypeKind> EXACT_STATISTICS = Set.of(
            TypeKind.SMALLINT,
            TypeKind.INTEGER,
            TypeKind.BIGINT,
            TypeKind.DATE,
            TypeKind.TIMESTAMP,
            TypeKind.TIMESTAMP_WITH_TIME_ZONE);

    /** The types whose average is derived from a sum and a count. */
    private static final Set<TypeKind> SUMMED =
            Set.of(TypeKind.SMALLINT, TypeKind.INTEGER, TypeKind.BIGINT, TypeKind.DOUBLE, TypeKind.DECIMAL);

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
    SyntaxNode resolve(SyntaxNode original) throws NotDistributable {
        SyntaxNode tree = original.copy();
        NotDistributable.unless(!tree.contains(SyntaxNode::isUnresolvable), "a subquery that DuckDB has not flattened");
        Set<String> parameters = new HashSet<>(tree.allLambdaParameters());
        for (SyntaxNode reference : tree.references()) {
            // Any name after the second is a field of a struct.
            List<String> names = new ArrayList<>(reference.names());
            String first = names.get(0);
            Column column = scope.get(names.size() == 1 ? first : first + "." + names.get(1));
            NotDistributable.unless((column == null) == parameters.contains(first), "a lateral join");
            if (column != null) {
                if (names.size() > 1) {
                    names.remove(0);
                }
                names.set(0, column.name());
                reference.setNames(names);
            }
        }
        return tree;
    }

    /** Computes expressions, and returns their columns. */
    List<Column> compute(List<SyntaxNode> trees) throws IOException {
        boolean unnests = trees.stream().anyMatch(tree -> tree.contains(node -> node.calls(Functions.UNNESTING)));
        Map<Column, Expression> values = columns.define(trees);
        plan = values.isEmpty() ? plan : new Plan.Compute(plan, values, unnests);
        return trees.stream().map(tree -> columns.readBy(tree).get(0)).toList();
    }

    /** Joins each row with the rows of a table function, and returns its columns. */
    List<Column> lateral(SyntaxNode call, boolean withOrdinality) throws IOException {
        List<Column> arguments = compute(inputs(call));
        NotDistributable.unless(!Columns.hasCollation(call, arguments), "this use of a collation");
        // DuckDB 2.0 fails on WITH ORDINALITY for json_each and json_tree. Their column "id" has the same order.
        boolean isJson = call.function().startsWith("json_");
        Expression printed = columns.print(call);
        Expression function = new Expression(printed.sql() + (isJson ? "" : " WITH ORDINALITY"), printed.columns());
        List<Column> named = columns.describe(
                "SELECT __rows.* FROM (" + Column.noRows(function.columns()) + "), " + function.sql() + " __rows");
        List<Column> results = columns.like(named);
        int ordinal = isJson ? named.stream().map(Column::name).toList().indexOf("id") : named.size() - 1;
        if (call.function().equals("unnest") && call.get(Part.ARGUMENTS).size() == 1 && results.size() == 2) {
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

    void filter(SyntaxNode condition) throws IOException {
        List<Expression> implied = new ArrayList<>();
        List<TableAccess.Bound> bounds = new ArrayList<>();
        for (SyntaxNode each : condition.isVolatile() ? List.<SyntaxNode>of() : condition.conjuncts()) {
            implied.add(columns.print(each));
            switch (each.type()) {
                case COMPARE_EQUAL -> {
                    bound(each.get(Part.LEFT), true, each.get(Part.RIGHT), bounds);
                    bound(each.get(Part.LEFT), false, each.get(Part.RIGHT), bounds);
                }
                case COMPARE_GREATERTHAN, COMPARE_GREATERTHANOREQUALTO ->
                    bound(each.get(Part.LEFT), true, each.get(Part.RIGHT), bounds);
                case COMPARE_LESSTHAN, COMPARE_LESSTHANOREQUALTO ->
                    bound(each.get(Part.LEFT), false, each.get(Part.RIGHT), bounds);
                case COMPARE_BETWEEN -> {
                    bound(each.get(Part.INPUT), true, each.get(Part.LOWER), bounds);
                    bound(each.get(Part.INPUT), false, each.get(Part.UPPER), bounds);
                }
                default -> {}
            }
        }
        plan = new Plan.Filter(plan, columns.print(condition), implied, bounds);
    }

    private void bound(SyntaxNode value, boolean isLower, SyntaxNode limit, List<TableAccess.Bound> bounds)
            throws IOException {
        if (value.isPlainColumn() && columns.readBy(limit).isEmpty()) {
            Column column = columns.readBy(value).get(0);
            boolean isPlainText =
                    column.type().equals(SqlType.VARCHAR) && !Columns.hasCollation(limit, List.of(column));
            if (isPlainText || EXACT_STATISTICS.contains(column.type().kind())) {
                bounds.add(new TableAccess.Bound(
                        column, isLower, columns.print(limit).sql()));
            }
        }
    }

    /** Groups the rows, if there are keys or the later clauses call aggregates. */
    void aggregate(SyntaxNode groups, SyntaxNode sets, SyntaxNode later) throws IOException {
        List<SyntaxNode> calls = later.find(Block::isAggregate);
        if (calls.isEmpty() && groups.isEmpty() && sets.isEmpty()) {
            return;
        }
        plan = calls.stream().anyMatch(ImplicitOrder::isCall) ? asDistinct(plan) : plan;
        boolean isSorted = PlanProperties.isSorted(plan);
        List<SyntaxNode> written = groups.copy().children();
        NotDistributable.unless(
                written.stream().noneMatch(key -> key.is(NodeType.VALUE_CONSTANT)), "a grouping by position");
        List<Column> keys = new ArrayList<>(compute(groups.children()));
        compute(calls.stream().flatMap(call -> inputs(call).stream()).toList());
        Function<SyntaxNode, Integer> indexOfKey =
                node -> node.isExpression() && !written.isEmpty() ? written.indexOf(node.withoutAlias()) : -1;
        Map<Column, Expression> derived = new LinkedHashMap<>();
        List<SyntaxNode> groupings = later.find(node -> node.is(NodeType.GROUPING_FUNCTION));
        if (sets.size() > 1 || sets.get(0).size() < keys.size() || !groupings.isEmpty()) {
            GroupingSets expanded = new GroupingSets(columns, sets);
            plan = expanded.expand(plan, keys, calls);
            for (SyntaxNode call : groupings) {
                Column bits = columns.create(SqlType.BIGINT, "");
                derived.put(
                        bits,
                        expanded.grouping(call.get(Part.CHILDREN).children().stream()
                                .map(indexOfKey)
                                .toList()));
                call.replaceWith(bits);
            }
        }
        if (isSorted) {
            keepFirstOccurrences(keys, calls);
        }
        if (!keys.isEmpty()) {
            calls.forEach(Block::keepOrder);
        }
        List<Plan.Call> defined = defineAggregates(calls, derived);
        later.find(node -> indexOfKey.apply(node) >= 0)
                .forEach(node -> node.replaceWith(keys.get(indexOfKey.apply(node))));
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

    /**
     * Makes the order of an aggregate's input explicit. When a grouping spills, DuckDB merges its partial results in
     * another order.
     */
    private static void keepOrder(SyntaxNode call) {
        if (call.calls(Functions.POSITIONAL)
                && !call.isDistinct()
                && call.aggregateOrders().isEmpty()) {
            call.addAggregateOrder(SyntaxNode.orderOfInput());
        }
    }

    /**
     * DuckDB plans most calls such as {@code list(DISTINCT x)} as two groupings. This lets the first keep the order of
     * a sorted input.
     */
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

    /**
     * Replaces {@code DISTINCT} in calls such as {@code list} by a filter for the first row of each value, which keeps
     * their order.
     */
    private void keepFirstOccurrences(List<Column> keys, List<SyntaxNode> calls) {
        List<Plan.Call> filters = new ArrayList<>();
        for (SyntaxNode call : calls) {
            List<Column> read = new ArrayList<>(columns.readBy(call));
            if (call.calls(Functions.POSITIONAL)
                    && call.isDistinct()
                    && call.aggregateOrders().isEmpty()
                    && !read.isEmpty()
                    && !Columns.hasCollation(call, read)) {
                read.addAll(keys);
                String isFirst = "row_number() OVER (PARTITION BY " + list(read, Column::sql) + " ORDER BY "
                        + Plan.ROW_NUMBER.sql() + ") = 1"
                        + list(columns.readBy(call.get(Part.FILTER)), written -> " AND " + written.sql());
                read.add(Plan.ROW_NUMBER);
                Column filter = columns.create(SqlType.BOOLEAN, "");
                filters.add(new Plan.Call(filter, new Expression(isFirst, read), Optional.empty(), true));
                call.dropDistinct();
                call.set(Part.FILTER, SyntaxNode.reference(filter));
            }
        }
        if (!filters.isEmpty()) {
            List<Plan.SortKey> order = List.of(Plan.SortKey.ascending(Plan.ROW_NUMBER));
            plan = new Plan.Window(plan, keys.stream().distinct().toList(), filters, order, false);
        }
    }

    private static boolean isAggregate(SyntaxNode node) {
        return node.is(NodeType.FUNCTION) && node.calls(Functions.AGGREGATES);
    }

    /**
     * Returns the arguments, sort keys and filter of a call. Some functions need their constants as such, so those are
     * left out.
     */
    private List<SyntaxNode> inputs(SyntaxNode call) {
        Stream<SyntaxNode> listed = Stream.concat(
                        call.get(Part.ARGUMENTS).children().stream(), call.aggregateOrders().stream())
                .map(each -> each.get(Part.EXPRESSION));
        return Stream.concat(
                        listed.filter(each -> !columns.readBy(each).isEmpty()),
                        Stream.of(call.get(Part.FILTER)).filter(SyntaxNode::isExpression))
                .toList();
    }

    /** Defines aggregates. An average of numbers is derived from a sum and a count, which can be merged. */
    private List<Plan.Call> defineAggregates(List<SyntaxNode> calls, Map<Column, Expression> derived)
            throws IOException {
        List<Plan.Call> defined = new ArrayList<>();
        List<SyntaxNode> others = new ArrayList<>();
        for (SyntaxNode call : calls) {
            List<Column> read = columns.readBy(call.get(Part.ARGUMENTS));
            if (call.calls(Functions.AVERAGES)
                    && read.size() == 1
                    && SUMMED.contains(read.get(0).type().kind())) {
                List<Plan.Call> parts = define(List.of(call.withFunction("sum"), call.withFunction("count")));
                Column sum = parts.get(0).result();
                Column count = parts.get(1).result();
                Column average = columns.create(SqlType.DOUBLE, "");
                derived.put(average, Expression.of(average.cast(sum.sql()) + " / " + count.sql(), sum, count));
                defined.addAll(parts);
                call.replaceWith(average);
            } else {
                others.add(call);
            }
        }
        defined.addAll(define(others));
        return defined;
    }

    private List<Plan.Call> define(List<SyntaxNode> calls) throws IOException {
        Iterator<SyntaxNode> originals =
                calls.stream().map(SyntaxNode::copy).toList().iterator();
        List<Plan.Call> defined = new ArrayList<>();
        columns.define(calls).forEach((result, expression) -> {
            SyntaxNode call = originals.next();
            String name = call.function();
            Optional<String> merge = Functions.ADDITIVE.contains(name)
                    ? Optional.of("sum")
                    : Optional.of(name).filter(Functions.SELF_MERGING::contains);
            boolean isPlain = !call.isDistinct()
                    && call.aggregateOrders().isEmpty()
                    && call.get(Part.ARGUMENTS).size() <= 1;
            boolean isExact = !result.hasEqualForms()
                    || columns.readBy(call.get(Part.ARGUMENTS)).stream().noneMatch(Column::hasEqualForms);
            boolean ignoresOrder =
                    (merge.isPresent() || Functions.COMMUTATIVE.contains(name)) && isExact && !call.hasFrameOfRows();
            defined.add(new Plan.Call(
                    result,
                    expression,
                    merge.filter(each -> isPlain),
                    !ignoresOrder || (merge.isPresent() && result.hasEqualForms())));
        });
        return defined;
    }

    /**
     * Computes the window functions in some clauses. Those that show the order of the input come before any that change
     * it.
     */
    void windows(SyntaxNode later) throws IOException {
        windows(later.find(node -> node.isWindow() && ImplicitOrder.isCall(node)));
        windows(later.find(SyntaxNode::isWindow));
    }

    /** Adds an operator for each partitioning. Calls that need no sort come first. */
    private void windows(List<SyntaxNode> calls) throws IOException {
        List<SyntaxNode> unsorted = new ArrayList<>();
        Map<SyntaxNode, List<SyntaxNode>> byPartitions = new LinkedHashMap<>();
        for (SyntaxNode call : calls) {
            if (call.get(Part.PARTITIONS).isEmpty() && call.get(Part.ORDERS).isEmpty()) {
                unsorted.add(call);
            } else {
                byPartitions
                        .computeIfAbsent(call.get(Part.PARTITIONS).copy(), absent -> new ArrayList<>())
                        .add(call);
            }
        }
        if (!unsorted.isEmpty()) {
            partition(List.of(), unsorted, true);
        }
        for (var window : byPartitions.entrySet()) {
            partition(window.getKey().copy().children(), window.getValue(), false);
        }
    }

    /** Computes the partition keys and the inputs of some calls, and adds their operator. */
    private void partition(List<SyntaxNode> partitions, List<SyntaxNode> calls, boolean keepsOrder) throws IOException {
        List<Column> keys = compute(partitions).stream().distinct().toList();
        for (SyntaxNode call : calls) {
            call.set(Part.PARTITIONS, SyntaxNode.listOf(partitions));
            compute(inputs(call));
        }
        window(keys, calls, keepsOrder);
    }

    /**
     * Adds calls with the same partitions. The first {@code ORDER BY} among them orders the result, and its row numbers
     * break ties.
     */
    private void window(List<Column> keys, List<SyntaxNode> calls, boolean keepsOrder) throws IOException {
        List<SyntaxNode> orders = calls.stream()
                .map(call -> call.get(Part.ORDERS).copy().children())
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(List.of());
        Optional<SyntaxNode> number = calls.stream()
                .filter(call -> call.function().equals("row_number")
                        && !orders.isEmpty()
                        && call.get(Part.ARG_ORDERS).isEmpty()
                        && call.get(Part.ORDERS).children().equals(orders))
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
                                .map(each -> each.get(Part.EXPRESSION))
                                .toList()));
        plan = new Plan.Window(plan, keys, defined, order, keepsOrder);
    }

    /**
     * Orders a window by its input, because the sort with which DuckDB forms partitions is not stable. All rows of a
     * partition were peers before, so a frame that ended with the peers now ends with the partition. Other frames that
     * refer to peers stay as they are.
     */
    private static void keepOrderOfPartition(SyntaxNode call) {
        FrameBound start = call.frameStart().endsWithPeers() ? FrameBound.UNBOUNDED_PRECEDING : call.frameStart();
        FrameBound end = call.frameEnd().endsWithPeers() ? FrameBound.UNBOUNDED_FOLLOWING : call.frameEnd();
        if (start != FrameBound.OTHER && end != FrameBound.OTHER && !call.excludesPeers()) {
            call.setFrame(start, end);
            call.set(Part.ORDERS, SyntaxNode.listOf(List.of(SyntaxNode.orderOfInput())));
        }
    }

    /** Computes the select list, and applies {@code DISTINCT ON}, {@code ORDER BY} and {@code LIMIT}. */
    Plan.Output finish(SyntaxNode selected, SyntaxNode modifiers) throws IOException {
        List<NodeType> kinds =
                modifiers.children().stream().map(SyntaxNode::type).toList();
        NotDistributable.unless(
                kinds.equals(MODIFIERS.stream().filter(kinds::contains).toList()),
                "the clauses "
                        + list(modifiers.children(), each -> each.typeName().replace("_MODIFIER", "")));
        List<SyntaxNode> orders = listed(modifiers, Part.ORDERS);
        List<SyntaxNode> trees = new ArrayList<>(
                orders.stream().map(order -> order.get(Part.EXPRESSION)).toList());
        trees.addAll(listed(modifiers, Part.DISTINCT_ON_TARGETS));
        NotDistributable.unless(trees.stream().noneMatch(key -> key.is(NodeType.VALUE_CONSTANT)), "a sort by position");
        int first = trees.size();
        trees.addAll(selected.children());
        // DuckDB computes a sort key only once if it is also selected, which matters for random().
        NotDistributable.unless(
                trees.stream().limit(first).noneMatch(SyntaxNode::isVolatile) || !selected.isVolatile(),
                "a volatile sort key");
        List<Column> all = compute(trees);
        if (kinds.contains(NodeType.DISTINCT_MODIFIER)) {
            all = distinct(
                    all, all.subList(orders.size(), first > orders.size() ? first : all.size()), sortKeys(orders, all));
        }
        plan = orders.isEmpty() ? plan : new Plan.Sort(plan, sortKeys(orders, all));
        if (kinds.contains(NodeType.LIMIT_MODIFIER)) {
            SyntaxNode limit = modifiers.get(modifiers.size() - 1);
            NotDistributable.unless(limit.limitsRows(), "a limit in percent");
            plan = new Plan.Limit(
                    plan, number(limit.get(Part.LIMIT), Plan.Limit.NONE), number(limit.get(Part.OFFSET), 0));
        }
        return new Plan.Output(plan, all.subList(first, all.size()));
    }

    /** Returns the elements of a list that one of the modifiers may have. */
    private static List<SyntaxNode> listed(SyntaxNode modifiers, Part list) {
        return modifiers.children().stream()
                .flatMap(each -> each.get(list).children().stream())
                .toList();
    }

    private static List<Plan.SortKey> sortKeys(List<SyntaxNode> orders, List<Column> values) {
        return IntStream.range(0, orders.size())
                .mapToObj(i -> new Plan.SortKey(
                        values.get(i),
                        (orders.get(i).is(NodeType.DESCENDING) ? "DESC" : "ASC")
                                + (orders.get(i).putsNullsFirst() ? " NULLS FIRST" : " NULLS LAST")))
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

    private static long number(SyntaxNode constant, long absent) throws NotDistributable {
        String digits = (constant.is(NodeType.OPERATOR_CAST) ? constant.get(Part.CHILD) : constant).constant();
        NotDistributable.unless(constant.isNull() || digits.matches("\\d{1,18}"), "a computed limit");
        return constant.isNull() ? absent : Long.parseLong(digits);
    }
}
