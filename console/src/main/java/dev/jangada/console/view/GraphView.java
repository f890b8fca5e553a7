package dev.jangada.console.view;

import dev.jangada.common.DataSetNames;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.view.JobView;
import dev.jangada.master.view.StepGraph;
import dev.jangada.master.view.StepViews;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.EdgeKind;
import dev.jangada.protocol.v1.GraphEdge;
import dev.jangada.protocol.v1.GraphNode;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobGraphResponse;
import dev.jangada.protocol.v1.StepLoop;
import dev.jangada.protocol.v1.StepNode;
import dev.jangada.protocol.v1.StepSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the graph of a job: its inputs, steps, loops and output, with the data on the edges. An instance is used once.
 */
public final class GraphView {
    /** A larger graph cannot be read, and takes seconds to lay out. */
    private static final int MAX_STEPS = 100;

    private static final int MAX_INPUTS = 50;
    private static final String OUTPUT = "output";

    private final StepGraph graph;
    private final List<InputPath> inputs;
    private final JobGraphResponse.Builder response = JobGraphResponse.newBuilder();
    private final Map<String, GraphNode.Builder> nodes = new LinkedHashMap<>();
    private final Map<List<String>, GraphEdge.Builder> edges = new LinkedHashMap<>();
    private Optional<StepSummary> current = Optional.empty();

    private GraphView(StepGraph graph, List<InputPath> inputs) {
        this.graph = graph;
        this.inputs = inputs;
    }

    /**
     * Returns the graph of a job that has not run.
     *
     * @param inputs the inputs of its request
     */
    public static JobGraphResponse ofPlan(List<StepNode> steps, List<InputPath> inputs) {
        GraphView view = new GraphView(StepGraph.ofPlan(steps), inputs);
        view.addSteps(0, "");
        view.nodes.values().forEach(GraphNode.Builder::clearState);
        return view.build(false).build();
    }

    /** Returns the graph of a submitted job. It is empty until the job is planned. */
    public static JobGraphResponse.Builder of(Job job, ClusterState state, SoftState soft, long nowMillis) {
        GraphView view = new GraphView(
                StepGraph.of(job),
                job.spec().inputs().stream().map(Codecs.INPUT::encode).toList());
        view.current = StepViews.currentSummary(job, nowMillis);
        view.addSteps(
                JobView.stepProgress(job, state, soft),
                job.spec().output().map(GraphView::shortName).orElse(""));
        if (view.graph.runsInOneTask()) {
            view.nodes.values().forEach(GraphNode.Builder::clearState);
            view.response.addNotes(
                    "The input is small, so one task runs all steps, and they are not measured separately."
                            + " To measure each step, run the job with --reduce-tasks 1.");
        } else if (!job.isEnded()
                && view.graph.nodes().stream()
                        .anyMatch(node -> node.isUpcoming() && node.ended().isEmpty())) {
            view.response.addNotes(
                    "Dashed steps have not begun. A join can still add or save steps when it measures its sides.");
        }
        view.markCriticalPath();
        return view.build(job.state() == JobState.SUCCEEDED);
    }

    private void addSteps(double ofStep, String output) {
        List<StepGraph.Node> steps = graph.nodes().stream().limit(MAX_STEPS).toList();
        steps.forEach(step -> nodes.put(id(step), node(step, ofStep)));
        steps.forEach(this::addSources);
        for (int i = 0; i < steps.size(); i++) {
            StepGraph.Node step = steps.get(i);
            String id = id(step);
            if (step.step().getLast()) {
                nodes.put(
                        OUTPUT,
                        GraphNode.newBuilder().setId(OUTPUT).setTitle(OUTPUT).setSubtitle(output));
                addResult(step, edge(id, OUTPUT, EdgeKind.OUTPUT));
            } else if (i + 1 < steps.size()
                    && edges.keySet().stream().noneMatch(ends -> ends.get(0).equals(id))) {
                addResult(step, edge(id, id(steps.get(i + 1)), EdgeKind.VARIABLE));
            }
        }
        if (graph.hasMore() || graph.nodes().size() > MAX_STEPS) {
            response.addNotes("The job has more steps than the graph shows.");
        }
    }

    private static String id(StepGraph.Node step) {
        return "step/" + step.step().getEntry();
    }

    private static String shortName(JobSpec.Output output) {
        if (output instanceof JobSpec.Output.DataSet dataSet) {
            return DataSetNames.PREFIX + dataSet.target().name();
        }
        return output instanceof JobSpec.Output.Result ? "returned to the client" : lastName(output.location());
    }

    private static String lastName(String path) {
        return path.replaceFirst("(?s).*/(?=[^/])", "");
    }

    private Optional<StepSummary> latest(StepGraph.Node step) {
        return step.isCurrent()
                ? current
                : step.ended().isEmpty()
                        ? Optional.empty()
                        : Optional.of(step.ended().get(step.ended().size() - 1));
    }

    private GraphNode.Builder node(StepGraph.Node step, double ofStep) {
        Optional<StepSummary> latest = latest(step);
        Optional<StepSummary> measured = step.lastFinished().or(() -> latest);
        return GraphNode.newBuilder()
                .setId(id(step))
                .setTitle(step.step().getOperator())
                .setSubtitle(step.step().getLine())
                .setStep(step.step())
                .setState(latest.map(summary -> summary.outcome().name()).orElse("UPCOMING"))
                .setProgress(step.isCurrent() ? ofStep : 0)
                .setPosition(graph.number(step.step().getEntry()))
                .setActiveMillis(step.endedMillis()
                        + (step.isCurrent()
                                ? current.map(StepSummary::activeMillis).orElse(0L)
                                : 0))
                .setIterations(
                        step.ended().stream().mapToInt(StepSummary::iterations).sum() + (step.isCurrent() ? 1 : 0))
                .setShuffleBytes(measured.map(summary ->
                                summary.counters().values().getOrDefault("shuffle.bytes", 0L) / summary.iterations())
                        .orElse(0L));
    }

    /** Omits the edges back to an earlier iteration, because the loop's box stands for them. */
    private void addSources(StepGraph.Node step) {
        for (StepSource source : Stream.concat(step.firstSources().stream(), step.step().getSourcesList().stream())
                .toList()) {
            if (source.getKind() == EdgeKind.INPUT || source.getKind() == EdgeKind.GENERATED) {
                addInput(step, source);
                continue;
            }
            graph.producer(source)
                    .filter(from -> from.step().getEntry() < step.step().getEntry() && nodes.containsKey(id(from)))
                    .ifPresent(from -> addResult(from, edge(id(from), id(step), source.getKind())));
        }
    }

    private void addInput(StepGraph.Node step, StepSource source) {
        boolean isGenerated = source.getKind() == EdgeKind.GENERATED;
        String name = source.getInput();
        String id = isGenerated ? "generated" : "input/" + name;
        if (!nodes.containsKey(id) && nodes.size() >= MAX_STEPS + MAX_INPUTS) {
            return;
        }
        nodes.computeIfAbsent(
                id,
                first -> GraphNode.newBuilder()
                        .setId(id)
                        .setTitle(isGenerated ? "generated" : name.isEmpty() ? "input" : name)
                        .setSubtitle(isGenerated ? "by the job" : paths(source.getInputNamesList())));
        GraphEdge.Builder edge = edge(id, id(step), source.getKind());
        if (source.hasBytes()) {
            edge.setBytes(source.getBytes());
        }
        step.lastFinished()
                .or(() -> latest(step))
                .map(StepSummary::branchRecords)
                .filter(records -> source.getBranch() >= 0 && source.getBranch() < records.size())
                .ifPresent(records -> edge.setRecords(records.get(source.getBranch())));
    }

    private String paths(List<String> names) {
        List<String> paths = inputs.stream()
                .filter(input -> names.isEmpty() || names.contains(input.getName()))
                .map(input -> input.getDisplayName().isEmpty() ? JobRequests.location(input) : input.getDisplayName())
                .toList();
        return paths.isEmpty()
                ? ""
                : lastName(paths.get(0)) + (paths.size() > 1 ? " and " + (paths.size() - 1) + " more" : "");
    }

    private GraphEdge.Builder edge(String from, String to, EdgeKind kind) {
        return edges.computeIfAbsent(
                List.of(from, to),
                ends -> GraphEdge.newBuilder().setFrom(from).setTo(to).setKind(kind));
    }

    private static void addResult(StepGraph.Node from, GraphEdge.Builder edge) {
        from.lastFinished()
                .ifPresent(step -> edge.setRecords(step.resultRecords()).setBytes(step.resultBytes()));
    }

    /** Marks the chain of dependent steps with the most time. Edges lead from earlier to later steps. */
    private void markCriticalPath() {
        List<GraphNode.Builder> steps =
                nodes.values().stream().filter(node -> node.getIterations() > 0).toList();
        if (steps.size() < 2) {
            return;
        }
        Map<String, Long> chainMillis = new HashMap<>();
        Map<String, GraphEdge.Builder> via = new HashMap<>();
        for (GraphNode.Builder step : steps) {
            long before = -1;
            for (GraphEdge.Builder edge : edges.values()) {
                if (edge.getTo().equals(step.getId()) && chainMillis.getOrDefault(edge.getFrom(), -1L) > before) {
                    before = chainMillis.getOrDefault(edge.getFrom(), -1L);
                    via.put(step.getId(), edge);
                }
            }
            chainMillis.put(step.getId(), Math.max(0, before) + step.getActiveMillis());
        }
        GraphNode.Builder at =
                Collections.max(steps, Comparator.comparingLong(step -> chainMillis.getOrDefault(step.getId(), 0L)));
        while (at != null) {
            GraphEdge.Builder edge = via.get(at.setCritical(true).getId());
            at = edge == null ? null : nodes.get(edge.setCritical(true).getFrom());
        }
        Collections.max(steps, Comparator.comparingLong(GraphNode.Builder::getActiveMillis))
                .setSlowest(true);
    }

    private JobGraphResponse.Builder build(boolean hasSucceeded) {
        nodes.values().forEach(response::addNodes);
        edges.values().forEach(response::addEdges);
        Set<Integer> loops = new HashSet<>();
        for (StepGraph.Node step : graph.nodes()) {
            StepLoop loop = step.step().getLoop();
            if (step.step().hasLoop() && nodes.containsKey(id(step)) && loops.add(loop.getId())) {
                response.addLoopsBuilder()
                        .setLoop(loop)
                        .setIteration(graph.iteration(loop.getId()))
                        .setEnded(hasSucceeded || graph.hasLeftLoop(step));
            }
        }
        return response;
    }
}
