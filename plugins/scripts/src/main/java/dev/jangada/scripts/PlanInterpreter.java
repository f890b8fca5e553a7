package dev.jangada.scripts;

import dev.jangada.api.Broadcast;
import dev.jangada.api.Command;
import dev.jangada.api.DataSet;
import dev.jangada.api.Iteration;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.Secret;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Type;
import dev.jangada.common.plugin.QueryEngine;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.tables.parquet.ParquetPieces;
import dev.jangada.usercode.CallSite;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns the nodes of a plan into calls of the Java API. Owned by the thread that defines the job.
 */
final class PlanInterpreter {
    private final JobBuilder job;
    private final ScriptPlan plan;
    private final Command command;
    private final List<Secret> secrets;
    private final List<PlanNode> nodes;
    private final Map<Integer, Elements> results = new HashMap<>();

    /** The small values that functions and conditions can read. */
    private final Map<Integer, SideInput<?>> sideInputs = new HashMap<>();

    private final Map<String, Map<String, String>> modules = new HashMap<>();

    private int next;
    private @Nullable Iteration iteration;

    private record SideInput<T>(Broadcast<T> variable, Function<T, List<Utf8>> toRecords) {
        List<Utf8> records() {
            return toRecords.apply(variable.get());
        }
    }

    PlanInterpreter(JobBuilder job, ScriptPlan plan) {
        this.job = job;
        this.plan = plan;
        this.command = plan.command(job);
        this.secrets = plan.secrets(job);
        this.nodes = plan.nodes();
    }

    /** Defines the job, and returns the modules of each node by its code. */
    Map<String, Map<String, String>> run() {
        if (runUntilEnd().isPresent()) {
            throw new IllegalArgumentException("a loop ends that has not begun");
        }
        return modules;
    }

    /** Interprets nodes up to the end of the plan, or up to an {@code end} node, which it returns. */
    private Optional<PlanNode> runUntilEnd() {
        while (next < nodes.size()) {
            PlanNode node = nodes.get(next++);
            if (node.op().equals("end")) {
                return Optional.of(node);
            }
            // The id of a query's operator covers its members, so a resume may keep some of its stages.
            String code = node.op().equals("query") ? node.op() : code(node);
            modules.put(code, node.modules());
            CallSite.as(node.method(), node.line(), () -> CallSite.withCode(code, () -> interpret(node)))
                    .ifPresent(result -> results.put(node.id(), result));
        }
        return Optional.empty();
    }

    /** A call with the same code computes something else if it gets other side inputs, or the same in another order. */
    private String code(PlanNode node) {
        List<Integer> all = sideInputs.keySet().stream().sorted().toList();
        return node.code()
                + node.references("side_inputs").stream()
                        .map(id -> all.indexOf(id) + " " + nodes.get(id).code())
                        .toList();
    }

    private Optional<Elements> interpret(PlanNode node) {
        switch (node.op()) {
            case "iterate" -> iterate(node);
            case "allow_unconverged" -> loop(node).allowUnconverged();
            case "until" -> until(node, sideInputs(node).get(0));
            case "iteration" -> sideInputs.put(node.id(), number(loop(node).number()));
            case "counter" ->
                sideInputs.put(node.id(), number((BroadcastValue.JobCounter)
                        job.counter(node.get("name").text())));
            case "collect" ->
                sideInputs.put(
                        node.id(), new SideInput<>(input(node, 0).records().broadcastList(), all -> all));
            case "write" -> Endpoints.write(node, input(node, 0).records());
            case "save" -> Endpoints.save(job, node, input(node, 0).records());
            case "require" -> input(node, 0).records().require(node.get("name").text(), failure -> false);
            case "discard" -> input(node, 0).records().discard();
            default -> {
                Elements result = compute(node);
                node.title().filter(title -> !node.op().equals("read")).ifPresent(result::setName);
                return Optional.of(result);
            }
        }
        return Optional.empty();
    }

    private Elements compute(PlanNode node) {
        return switch (node.op()) {
            case "read" -> Endpoints.read(job, node);
            case "load" -> Endpoints.load(job, node);
            case "generate" ->
                new Elements.Records(job.generate(tasks(node))
                        .flatMap(Type.TEXT, (task, out) -> out.emit(Utf8.of(task.toString()))));
            case "query" -> query(node);
            case "call" -> call(node);
            case "select" -> input(node, 0).select(PlanNode.integer(node.get("tag")));
            case "repartition" -> new Elements.Records(input(node, 0).records().repartition(tasks(node)));
            case "cache" -> {
                DataSet<Utf8> records = input(node, 0).records();
                yield new Elements.Records(node.find("version")
                        .map(JsonValue::text)
                        .map(records::cache)
                        .orElseGet(records::cache));
            }
            case "group" -> input(node, 0).groups();
            case "join" -> input(node, 0).join(input(node, 1), node.get("kind").text());
            case "union" ->
                new Elements.Records(
                        input(node, 0).records().union(input(node, 1).records()));
            case "sort" ->
                input(node, 0).sort(node.flag("descending"), node.find("limit").map(PlanNode::integer));
            case "sample" ->
                new Elements.Records(input(node, 0)
                        .records()
                        .sample(Double.parseDouble(node.get("fraction").text()), PlanNode.integer(node.get("seed"))));
            case "index" ->
                new Elements.Records(input(node, 0)
                        .records()
                        .zipWithIndex()
                        .map((record, index) -> Frames.pair(record, Utf8.of(index.toString()))));
            case "pipe" ->
                new Elements.Records(input(node, 0)
                        .records()
                        .pipe(node.strings("words").toArray(String[]::new))
                        .flatMap(Type.TEXT, (line, out) -> out.emit(Utf8.of(line))));
            case "limit" -> new Elements.Records(input(node, 0).records().limit(PlanNode.integer(node.get("count"))));
            default ->
                throw new IllegalArgumentException("node " + node.id() + " has the unknown op '" + node.op() + "'");
        };
    }

    private Elements query(PlanNode node) {
        String language = node.get("language").text();
        QueryEngine engine = ServiceLoader.load(QueryEngine.class, getClass().getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(each -> each.name().equals(language))
                .findFirst()
                .orElseThrow(
                        () -> new JobDefinitionException(node + " needs the plugin '" + language + "': install it"));
        SortedMap<String, DataSet<Utf8>> dataSets = new TreeMap<>();
        node.strings("tables")
                .forEach(name -> dataSets.put(name, input(node, dataSets.size()).records()));
        Map<String, Utf8> columns = new TreeMap<>();
        if (node.find("declared").isPresent()) {
            node.texts("declared")
                    .forEach((name, file) ->
                            columns.put(name, Utf8.wrap(Base64.getDecoder().decode(file))));
        }
        return new Elements.Records(engine.query(
                job,
                node.get("text").text(),
                node.texts("files"),
                dataSets,
                columns,
                node.texts("options"),
                new ParquetPieces(Optional.empty(), false)));
    }

    private static int tasks(PlanNode node) {
        return (int) Math.min(Integer.MAX_VALUE, PlanNode.integer(node.get("tasks")));
    }

    private static <T extends Number> SideInput<T> number(Broadcast<T> variable) {
        return new SideInput<>(variable, value -> List.of(Utf8.of(value.toString())));
    }

    private Elements input(PlanNode node, int index) {
        Elements input =
                index < node.inputs().size() ? results.get(node.inputs().get(index)) : null;
        if (input == null) {
            throw new IllegalArgumentException("input " + index + " of node " + node.id() + " is not a data set");
        }
        return input;
    }

    private List<SideInput<?>> sideInputs(PlanNode node) {
        List<Integer> ids = node.references("side_inputs");
        if (!sideInputs.keySet().containsAll(ids)) {
            throw new IllegalArgumentException("the nodes " + ids + " are not side inputs");
        }
        return ids.stream().<SideInput<?>>map(sideInputs::get).toList();
    }

    private Elements call(PlanNode node) {
        DataSet<Utf8> input = input(node, 0).records();
        FunctionOperator.Call call = new FunctionOperator.Call(
                command,
                () -> plan.header(node, secrets),
                sideInputs(node).stream()
                        .<Supplier<List<Utf8>>>map(side -> side::records)
                        .toList(),
                nodes.get(node.inputs().get(0)).op().equals("read"),
                node.flag("store") ? Optional.of(job.writeOnceStore()) : Optional.empty(),
                node.flag("may_stop"),
                node.flag("runs_empty"));
        DataSet<Utf8> output = input.transform(Type.TEXT, () -> new FunctionOperator(call));
        return new Elements.Records(node.resources().map(output::withResources).orElse(output));
    }

    private void iterate(PlanNode node) {
        int limit = (int) Math.min(Integer.MAX_VALUE, PlanNode.integer(node.get("limit")));
        DataSet<Utf8> result = input(node, 0)
                .records()
                .iterate(
                        limit,
                        (current, loop) ->
                                body(node, new Elements.Records(current), loop).records());
        results.put(next - 1, new Elements.Records(result));
    }

    private Elements body(PlanNode node, Elements current, Iteration loop) {
        results.put(node.id(), current);
        iteration = loop;
        PlanNode end = runUntilEnd().orElseThrow(() -> new IllegalArgumentException("a loop has no end"));
        iteration = null;
        return input(end, 0);
    }

    private Iteration loop(PlanNode node) {
        if (iteration == null) {
            throw new JobDefinitionException(node + " is called outside its loop: call it in the body of iterate");
        }
        return iteration;
    }

    private <T> void until(PlanNode node, SideInput<T> value) {
        Supplier<String> header = () -> plan.header(node, secrets);
        loop(node)
                .until(
                        value.variable(),
                        tested -> FunctionOperator.test(new FunctionOperator.Call(
                                command,
                                header,
                                List.of(() -> value.toRecords().apply(tested)),
                                false,
                                Optional.empty(),
                                false,
                                false)));
    }
}
