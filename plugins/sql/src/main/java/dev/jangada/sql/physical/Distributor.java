package dev.jangada.sql.physical;

import static dev.jangada.sql.duck.SqlText.list;
import static java.util.Objects.requireNonNull;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.staged.Size;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.logical.Expression;
import dev.jangada.sql.logical.FieldUse;
import dev.jangada.sql.logical.Plan;
import dev.jangada.sql.logical.PlanProperties;
import dev.jangada.sql.logical.Translator;
import dev.jangada.sql.table.Table;
import dev.jangada.sql.table.TableAccess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides where each operator runs. Each method returns a relation with exactly the wanted columns. Used once, by one
 * thread.
 */
public final class Distributor {
    /**
     * A guess for constants and generated rows: few, but not just one. They are measured before anything depends on it.
     */
    private static final Size UNKNOWN = new Size(2, 2);

    private final Sizing sizing;
    private final List<String> dataSets;
    private final FieldUse fields;
    private final boolean showsOrder;
    private final Exchanges exchanges;
    private final IdentityHashMap<Plan, Relation> shared = new IdentityHashMap<>();

    /** The result of a fragment, and the number of tasks that wrote it. */
    public record Measurement(Size size, int parts) {}

    /** The fragments in the order in which they run, with the measured or expected result of all but the last. */
    public record Schedule(List<Fragment> fragments, List<Measurement> results) {}

    /**
     * Creates a distributor.
     *
     * @param dataSets the names of the tables that are inputs of the staged operator, in its order
     * @param measured the results of the fragments that have run
     */
    public Distributor(Sizing sizing, List<String> dataSets, Translator.Result query, List<Measurement> measured) {
        this.sizing = sizing;
        this.dataSets = dataSets;
        this.fields = query.fields();
        this.showsOrder = query.showsOrder();
        this.exchanges = new Exchanges(sizing, measured);
    }

    /** Cuts a query into fragments. The last one returns the columns of the output under the given names. */
    public Schedule cut(Plan.Output output, List<Column> names) {
        Relation rows = place(output).ordered();
        Map<Column, String> values = new HashMap<>();
        for (int i = 0; i < names.size(); i++) {
            values.put(names.get(i), output.columns().get(i).sql());
        }
        return exchanges.finish((rows.branches().size() > 1 ? exchanges.store(rows) : rows).select(names, values, ""));
    }

    private Relation place(Plan.Output output) {
        return place(output.plan(), output.columns().stream().distinct().toList(), true);
    }

    private Relation place(Plan plan, List<Column> wanted, boolean needsOrder) {
        return place(plan, wanted, needsOrder, List.of(), Plan.Limit.NONE);
    }

    /**
     * Places an operator. Its consumer will apply the filters, or will take only some rows; a scan can make use of
     * that.
     *
     * @param needsOrder whether the consumer's result can depend on the order of the rows
     */
    private Relation place(
            Plan plan, List<Column> wanted, boolean needsOrder, List<Plan.Filter> filters, long maxRows) {
        if (plan instanceof Plan.Read read) {
            return read(read, wanted, filters, maxRows);
        } else if (plan instanceof Plan.Compute compute) {
            return compute(compute, wanted, needsOrder, filters, compute.unnests() ? Plan.Limit.NONE : maxRows);
        } else if (plan instanceof Plan.Filter filter) {
            List<Plan.Filter> all =
                    Stream.concat(filters.stream(), Stream.of(filter)).toList();
            return place(
                            filter.input(),
                            Branch.concat(wanted, filter.condition().columns()),
                            needsOrder,
                            all,
                            Plan.Limit.NONE)
                    .select(wanted, Map.of(), "WHERE " + filter.condition().sql());
        } else if (plan instanceof Plan.Join join) {
            return join(join, wanted, needsOrder ? LeadingSide.of(join, showsOrder) : LeadingSide.NONE);
        } else if (plan instanceof Plan.Lateral lateral) {
            return lateral(lateral, wanted, needsOrder);
        } else if (plan instanceof Plan.Aggregate aggregate) {
            return aggregate(aggregate, needsOrder).select(wanted);
        } else if (plan instanceof Plan.Window window) {
            return window(window, wanted, needsOrder);
        } else if (plan instanceof Plan.Sort sort) {
            return exchanges
                    .sort(unsorted(sort, wanted), sort.keys())
                    .map(each -> each.doing("sort"))
                    .select(wanted);
        } else if (plan instanceof Plan.Limit limit) {
            return limit(limit, wanted).select(wanted);
        } else if (plan instanceof Plan.Union union) {
            return union(union, wanted, needsOrder);
        } else if (plan instanceof Plan.SetOperation operation) {
            return setOperation(operation).select(wanted);
        } else if (plan instanceof Plan.Shared once) {
            if (!shared.containsKey(once)) {
                Relation rows = place(once.output());
                shared.put(once, exchanges.store(rows.hasOrder() ? rows.ordered() : rows));
            }
            return requireNonNull(shared.get(once)).select(wanted);
        }
        return opaque((Plan.Opaque) plan).select(wanted);
    }

    private Relation read(Plan.Read read, List<Column> wanted, List<Plan.Filter> filters, long maxRows) {
        Table table = read.table();
        List<Column> own = table.columns();
        Map<Column, Column> sources = new LinkedHashMap<>();
        Map<Column, Column> stored = new HashMap<>();
        for (int i = 0; i < read.columns().size(); i++) {
            stored.putIfAbsent(read.columns().get(i), own.get(i));
        }
        wanted.forEach(column -> sources.put(column, requireNonNull(stored.get(column))));
        Function<Column, Column> source = column -> requireNonNull(sources.get(column));
        Size size = new Size(table.size().rows(), table.size().rows() * Column.width(wanted));
        if (table.kind() == Table.Kind.DATA_SET) {
            int index = dataSets.indexOf(table.name());
            Channel channel = new Channel(
                    "__data" + index,
                    List.of(StagedOperator.resultOfInput(index)),
                    1,
                    Channel.Share.PARTS,
                    own,
                    table.size().rows() * Column.width(own),
                    1);
            String sql = "SELECT "
                    + Column.select(wanted, column -> source.apply(column).sql()) + " FROM " + channel.view();
            return Relation.of(
                    Branch.of(sql, List.of(), List.of(channel), table.pieces(), true)
                            .doing("scan " + table.name()),
                    wanted,
                    size);
        }
        List<String> pathFilters = filters.stream()
                .flatMap(filter -> filter.implied().stream())
                .filter(each -> !each.columns().isEmpty()
                        && each.columns().stream()
                                .allMatch(column -> sources.containsKey(column)
                                        && table.comesFromPath(
                                                source.apply(column).name())))
                .map(Expression::sql)
                .toList();
        List<TableAccess.Bound> bounds = filters.stream()
                .flatMap(filter -> filter.bounds().stream())
                .filter(bound -> sources.containsKey(bound.column())
                        && !table.comesFromPath(source.apply(bound.column()).name()))
                .map(bound -> new TableAccess.Bound(source.apply(bound.column()), bound.lower(), bound.constant()))
                .toList();
        Map<String, Column> byName = new LinkedHashMap<>();
        sources.forEach((column, original) -> byName.put(original.name(), column));
        table.doubts().forEach((column, doubt) -> {
            if (byName.containsKey(column) && !fields.onlyCopies(column)) {
                throw new JobDefinitionException(doubt);
            }
        });
        TableAccess scan = new TableAccess(
                table, byName, pathFilters, bounds, maxRows, fields.wholeStructs(table, byName.keySet()));
        return Relation.of(
                Branch.of("FROM " + TableAccess.VIEW, List.of(scan), List.of(), Integer.MAX_VALUE, true), wanted, size);
    }

    private Relation compute(
            Plan.Compute compute, List<Column> wanted, boolean needsOrder, List<Plan.Filter> filters, long maxRows) {
        List<Column> result =
                compute.unnests() ? Branch.concat(wanted, compute.values().keySet()) : wanted;
        Set<Column> read = new LinkedHashSet<>();
        Map<Column, String> values = new HashMap<>();
        for (Column column : result) {
            Optional<Expression> value = Optional.ofNullable(compute.values().get(column));
            value.ifPresent(expression -> values.put(column, expression.sql()));
            read.addAll(value.map(Expression::columns).orElse(List.of(column)));
        }
        Relation input = place(compute.input(), List.copyOf(read), needsOrder, filters, maxRows);
        List<Set<Column>> keys = input.keys().stream()
                .map(key -> result.stream()
                        .filter(column -> key.stream()
                                .anyMatch(equal -> equal.sql().equals(values.getOrDefault(column, column.sql()))))
                        .collect(Collectors.toSet()))
                .toList();
        // A later sort by values would mix up the elements of a list.
        return (needsOrder && compute.unnests() ? input.ordered() : input)
                .select(result, values, "")
                .withKeys(keys)
                .select(wanted);
    }

    private Relation join(Plan.Join join, List<Column> wanted, LeadingSide leader) {
        List<Column> read = Branch.concat(wanted, join.condition().columns()).stream()
                .filter(column -> !column.equals(join.mark()))
                .toList();
        // The other side orders the matches of a row.
        boolean ordersBoth = (showsOrder
                        || PlanProperties.expands(join.right(), join.left())
                        || PlanProperties.expands(join.left(), join.right()))
                && leader != LeadingSide.NONE
                && join.kind().returns(leader != LeadingSide.LEFT);
        boolean leftLeads = leader == LeadingSide.LEFT;
        Relation right = place(
                join.right(),
                read.stream()
                        .filter(column -> !join.leftColumns().contains(column))
                        .toList(),
                ordersBoth || leader == LeadingSide.RIGHT);
        Relation left = place(
                join.left(), read.stream().filter(join.leftColumns()::contains).toList(), ordersBoth || leftLeads);
        Relation leading = leftLeads ? left : right;
        Relation other = leftLeads ? right : left;
        List<Column> positions = new ArrayList<>();
        if (leader != LeadingSide.NONE && leading.hasOrder()) {
            leading = exchanges.numbered(leading, Exchanges.POSITION);
            positions.add(Exchanges.POSITION);
        }
        if (ordersBoth && other.hasOrder()) {
            other = exchanges.numbered(other, Exchanges.OTHER_POSITION);
            positions.add(Exchanges.OTHER_POSITION);
        }
        JoinPlacement placement = new JoinPlacement(
                join,
                leftLeads ? leading : other,
                leftLeads ? other : leading,
                Branch.concat(wanted, positions),
                exchanges,
                sizing);
        Relation rows = placement.place();
        if (positions.isEmpty()) {
            return rows;
        }
        List<Plan.SortKey> order = ascending(positions);
        return (placement.hasKeptInPlace(leading.hasOrder() ? leading : other)
                        ? rows.sorted(order, "")
                        : exchanges.sort(rows, order))
                .map(each -> each.doing("restore order"))
                .select(wanted);
    }

    private Relation lateral(Plan.Lateral lateral, List<Column> wanted, boolean needsOrder) {
        List<Column> results = lateral.results();
        List<Column> read = Branch.concat(wanted, lateral.function().columns()).stream()
                .filter(column -> !results.contains(column))
                .toList();
        Relation input = place(lateral.input(), read, needsOrder);
        // Without the row number, DuckDB would make one call for arguments that only compare equal, such as 1 month and
        // 30 days.
        String join = ", LATERAL (SELECT *, " + Plan.ROW_NUMBER.sql() + " AS __caller FROM "
                + lateral.function().sql() + " __rows(" + list(results, Column::sql) + "))";
        String order = " ORDER BY __caller, " + lateral.ordinal().sql();
        return needsOrder
                ? withRowNumber(input.ordered()).select(wanted, Map.of(), join + order)
                : withRowNumber(input).select(wanted, Map.of(), join).unordered();
    }

    /** Numbers the rows of each task. */
    private static Relation withRowNumber(Relation rows) {
        return rows.select(
                Branch.concat(rows.columns(), List.of(Plan.ROW_NUMBER)),
                Map.of(Plan.ROW_NUMBER, "row_number() OVER ()"),
                "");
    }

    private static List<Plan.SortKey> ascending(List<Column> columns) {
        return columns.stream().map(Plan.SortKey::ascending).toList();
    }

    /** Returns the columns that an operator needs from its input. It adds the row number itself. */
    private static List<Column> withArguments(List<Column> columns, List<Plan.Call> calls) {
        return Stream.concat(columns.stream(), calls.stream().flatMap(call -> call.expression().columns().stream()))
                .filter(column -> !column.equals(Plan.ROW_NUMBER))
                .distinct()
                .toList();
    }

    private static boolean readRowNumber(List<Plan.Call> calls) {
        return calls.stream().anyMatch(call -> call.expression().columns().contains(Plan.ROW_NUMBER));
    }

    private static Map<Column, String> values(List<Plan.Call> calls, Function<Plan.Call, String> value) {
        return calls.stream().collect(Collectors.toMap(Plan.Call::result, value));
    }

    /** Places a grouping. {@code DISTINCT} keeps the order of its input in the same cases as a join. */
    private Relation aggregate(Plan.Aggregate aggregate, boolean needsOrder) {
        List<Column> keys = aggregate.keys();
        List<Plan.Call> calls = aggregate.calls();
        boolean keepsOrder = needsOrder && aggregate.isDistinct() && (showsOrder || PlanProperties.isSorted(aggregate));
        boolean dependsOnOrder =
                keys.stream().anyMatch(Column::hasEqualForms) || calls.stream().anyMatch(Plan.Call::dependsOnOrder);
        Relation rows = place(aggregate.input(), withArguments(keys, calls), keepsOrder || dependsOnOrder);
        if (!keepsOrder || !rows.hasOrder()) {
            return aggregate(rows, keys, calls, dependsOnOrder);
        }
        Column position = Exchanges.OTHER_POSITION;
        Plan.Call first = new Plan.Call(
                position, Expression.of("min(" + position.sql() + ")", position), Optional.of("min"), false);
        return restoreOrder(
                aggregate(
                        exchanges.numbered(rows, position), keys, Branch.concat(calls, List.of(first)), dependsOnOrder),
                position);
    }

    private Relation restoreOrder(Relation rows, Column position) {
        return exchanges.sort(rows, ascending(List.of(position))).map(each -> each.doing("restore order"));
    }

    private Relation aggregate(Relation input, List<Column> keys, List<Plan.Call> calls, boolean needsOrder) {
        List<Column> result =
                Branch.concat(keys, calls.stream().map(Plan.Call::result).toList());
        String grouping = "GROUP BY " + (keys.isEmpty() ? "()" : list(keys, Column::sql));
        Map<Column, String> values = values(calls, call -> call.expression().sql());
        Relation rows = input;
        if (!exchanges.isGrouped(rows, keys)
                && calls.stream().allMatch(call -> call.merge().isPresent())) {
            rows = (needsOrder ? rows.ordered() : rows)
                    .select(result, values, grouping)
                    .unordered()
                    .map(each -> each.doing("partial aggregate"));
            rows = keys.isEmpty() ? rows.withRows(1) : rows;
            values = values(
                    calls,
                    call -> call.result()
                            .cast(call.merge().orElseThrow() + "("
                                    + call.result().sql() + ")"));
        } else if (keys.isEmpty()) {
            rows = exchanges.gather(
                    rows.hasOrder() && needsOrder ? rows.ordered() : rows,
                    "aggregate",
                    "An aggregate without keys whose partial results cannot be merged");
        }
        rows = exchanges.group(rows, keys, needsOrder);
        rows = readRowNumber(calls) ? withRowNumber(rows) : rows;
        rows = rows.select(result, values, grouping).unordered().map(each -> each.doing("aggregate"));
        return keys.isEmpty() ? rows.withRows(1).map(oneRow -> oneRow.with(oneRow.sql(), true)) : rows;
    }

    private Relation window(Plan.Window window, List<Column> wanted, boolean needsOrder) {
        Map<Column, String> values =
                values(window.calls(), call -> call.expression().sql());
        boolean readsNumber = readRowNumber(window.calls());
        boolean sorts = needsOrder
                && !window.keepsOrder()
                && (showsOrder || readsNumber || !window.order().isEmpty());
        boolean isStable = sorts && (showsOrder || readsNumber);
        List<Plan.SortKey> order = Branch.concat(
                sorts ? Branch.concat(ascending(window.keys()), window.order()) : List.of(),
                ascending(isStable ? List.of(Plan.ROW_NUMBER) : List.of()));
        List<Column> result =
                Branch.concat(wanted, order.stream().map(Plan.SortKey::column).toList());
        List<Column> passed =
                result.stream().filter(column -> !values.containsKey(column)).toList();
        boolean dependsOnOrder = isStable || window.calls().stream().anyMatch(Plan.Call::dependsOnOrder);
        Relation rows = place(
                window.input(),
                withArguments(Branch.concat(passed, window.keys()), window.calls()),
                dependsOnOrder || (needsOrder && window.keepsOrder()));
        if (window.keys().isEmpty()) {
            rows = exchanges.gather(rows.hasOrder() ? rows.ordered() : rows, "window", "A window without PARTITION BY");
        }
        // Without an order of its own, a window is like a lookup. Its row numbers then count through all tasks.
        boolean restores = sorts && showsOrder && window.order().isEmpty() && rows.hasOrder();
        rows = exchanges.group(
                restores ? exchanges.numbered(rows, Plan.ROW_NUMBER) : rows, window.keys(), dependsOnOrder);
        rows = !restores && (isStable || readsNumber) ? withRowNumber(rows) : rows;
        rows = rows.select(result, values, "").map(each -> each.doing("window"));
        if (sorts) {
            return (restores ? restoreOrder(rows.unordered(), Plan.ROW_NUMBER) : rows.sorted(order, "")).select(wanted);
        }
        return window.keepsOrder() ? rows : rows.unordered();
    }

    private Relation unsorted(Plan.Sort sort, List<Column> wanted) {
        return place(
                sort.input(),
                Branch.concat(
                        wanted, sort.keys().stream().map(Plan.SortKey::column).toList()),
                false);
    }

    /** Takes the first rows in each task, and then in one. Rows without an order are taken in ascending order. */
    private Relation limit(Plan.Limit limit, List<Column> wanted) {
        long end = limit.count() + limit.offset();
        List<Plan.SortKey> keys = limit.input() instanceof Plan.Sort sort ? sort.keys() : List.of();
        Relation rows = limit.input() instanceof Plan.Sort sort
                ? unsorted(sort, wanted)
                : place(limit.input(), wanted, true, List.of(), end);
        boolean sorts = !keys.isEmpty() || !rows.hasOrder();
        BiFunction<Relation, String, Relation> first = (all, clause) -> (sorts
                        ? all.sorted(keys, clause)
                        : all.ordered().select(all.columns(), Map.of(), clause))
                .withRows(Math.min(end, all.size().rows()))
                .map(each -> each.doing("limit"));
        rows = exchanges.gather(exchanges.isInOneTask(rows) ? rows : first.apply(rows, " LIMIT " + end));
        return first.apply(rows, " LIMIT " + limit.count() + " OFFSET " + limit.offset());
    }

    private Relation union(Plan.Union union, List<Column> wanted, boolean needsOrder) {
        List<Relation> inputs = union.inputs().stream()
                .map(input -> place(input, wanted, needsOrder))
                .toList();
        Size size = inputs.stream().map(Relation::size).reduce(Size.ZERO, Size::plus);
        Relation all = new Relation(
                inputs.stream().flatMap(input -> input.branches().stream()).toList(), wanted, List.of(), size, false);
        if (!inputs.stream().allMatch(exchanges::isInOneTask)
                || all.branches().stream()
                                .filter(branch -> !branch.scans().isEmpty())
                                .count()
                        > 1) {
            return all;
        }
        List<Branch> small = (needsOrder ? all.ordered() : all).branches();
        List<String> queries = small.stream().map(Branch::sql).toList();
        String sql = needsOrder ? SqlText.orderedUnion(queries) : SqlText.union(queries);
        return Relation.of(
                small.stream()
                        .reduce((first, next) -> first.with(next, sql, needsOrder))
                        .orElseThrow()
                        .inOneTask(),
                wanted,
                size);
    }

    private Relation setOperation(Plan.SetOperation operation) {
        List<Column> columns = operation.columns();
        Relation left = place(operation.left(), columns, false);
        Relation right = exchanges.hash(
                place(operation.right(), columns, false), columns, left.size().bytes());
        left = exchanges.hash(left, columns, right.size().bytes());
        left = columns.stream().anyMatch(Column::hasEqualForms) ? left.ordered() : left;
        Branch second = exchanges.hash(right, columns, left.size().bytes()).only();
        return left.withRows(left.size().rows())
                .map(first -> first.with(
                                second,
                                "(" + first.sql() + ") " + operation.operator() + " (" + second.sql() + ")",
                                false)
                        .doing(operation.operator().toLowerCase(Locale.ROOT)));
    }

    /** With ordered inputs and without spilling, one DuckDB thread repeats its result exactly. */
    private Relation opaque(Plan.Opaque opaque) {
        Branch branch = Branch.of("", List.of(), List.of(), 1, true);
        List<String> inputs = new ArrayList<>();
        Size size = UNKNOWN;
        for (var input : opaque.inputs().entrySet()) {
            Relation rows = exchanges.store(place(input.getValue()).ordered());
            inputs.add(input.getKey() + " AS NOT MATERIALIZED (SELECT "
                    + list(input.getValue().columns(), Column::sql) + " FROM ("
                    + rows.only().sql() + "))");
            branch = branch.with(rows.only(), "", true);
            size = size.plus(rows.size());
        }
        branch = branch.with(
                (inputs.isEmpty() ? "" : "WITH " + String.join(", ", inputs)) + " FROM (" + opaque.sql() + ") __rows("
                        + list(opaque.columns(), Column::sql) + ")",
                true);
        if (opaque.reason().isEmpty()) {
            return Relation.of(branch, opaque.columns(), size);
        }
        Relation result = Relation.of(
                branch.inMemory()
                        .doing(
                                "compute in one task",
                                "This part runs in one task and in memory, because " + opaque.reason()
                                        + " cannot be distributed."),
                opaque.columns(),
                size);
        // Later operators may spill again. Only the user's whole query can have a result that cannot be stored.
        return opaque.columns().stream().allMatch(Column::canBeStored) ? exchanges.store(result) : result;
    }
}
