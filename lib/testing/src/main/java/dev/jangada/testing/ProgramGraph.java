package dev.jangada.testing;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.graph.SourceKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The reference graph of a job under test. It finds the nodes to materialize, and builds a fresh graph for each task so
 * that tasks share no function state.
 */
final class ProgramGraph {
    static final int NO_LOOP = -1;

    private final JobDefinition definition;
    private final Map<String, String> arguments;
    private final Map<String, String> secrets;
    private final JobGraph graph;
    /** Nodes that are read more than once. */
    private final Set<Node> materialized = Collections.newSetFromMap(new IdentityHashMap<>());

    ProgramGraph(JobDefinition definition, Map<String, String> arguments, Map<String, String> secrets) {
        this.definition = definition;
        this.arguments = Map.copyOf(arguments);
        this.secrets = Map.copyOf(secrets);
        this.graph = define();
        Set<Node> used = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Node user : graph.nodes()) {
            for (Node node : user.inputs()) {
                if (!used.add(node) || isUsedInLaterLoop(node, user)) {
                    materialized.add(node);
                }
            }
        }
        graph.broadcastValues().forEach(value -> value.source().ifPresent(materialized::add));
        for (SinkNode end : graph.sinks()) {
            if (!used.add(end.input())) {
                materialized.add(end.input());
            }
        }
    }

    private JobGraph define() {
        JobGraph defined = JobGraph.of(definition, Arguments.of(arguments));
        defined.traits().secrets().bind(secrets, "the run has no value for it: call secret(name, value)");
        return defined;
    }

    /** Returns whether the consumer is in the body of a loop that does not contain the node. */
    private boolean isUsedInLaterLoop(Node node, Node user) {
        int loop = loopAround(graph.number(user));
        return loop != NO_LOOP && loop != loopAround(graph.number(node));
    }

    /** Returns the node number of the loop whose body contains the given node number, or {@link #NO_LOOP}. */
    private int loopAround(int number) {
        for (Node node : graph.nodes()) {
            if (node instanceof Node.Loop loop && graph.number(loop.input()) <= number && number < graph.number(loop)) {
                return graph.number(loop);
            }
        }
        return NO_LOOP;
    }

    /** Returns the reference graph. */
    JobGraph graph() {
        return graph;
    }

    /** Returns whether a node is computed once and stored for several reads. */
    boolean isMaterialized(Node node) {
        return materialized.contains(node);
    }

    /** Returns whether a node is in the body of a loop. */
    boolean isIn(Node.Loop loop, Node node) {
        return loopAround(graph.number(node)) == graph.number(loop);
    }

    /** Returns the indexes of the sinks in a loop's body, or outside all loops for {@link #NO_LOOP}. */
    List<Integer> sinksIn(int loop) {
        return IntStream.range(0, graph.sinks().size())
                .filter(end -> loopAround(graph.number(graph.sinks().get(end).input())) == loop)
                .boxed()
                .toList();
    }

    /** Returns the checks in a loop's body, or outside all loops for {@link #NO_LOOP}. */
    List<Node> checksIn(int loop) {
        return graph.checks().stream()
                .filter(check -> loopAround(graph.number(check)) == loop)
                .toList();
    }

    /**
     * Returns the sources of the broadcast variables defined in a loop's body, or outside all loops for
     * {@link #NO_LOOP}.
     */
    List<Node> broadcastSources(int loop) {
        List<Node> asked = new ArrayList<>();
        for (BroadcastValue<?> value : graph.broadcastValues()) {
            if (loopAround(value.definedBefore() - 1) == loop) {
                value.source().ifPresent(asked::add);
            }
        }
        return asked;
    }

    /**
     * Returns the earlier nodes that a loop's body reads or broadcasts. Inputs are excluded, because each iteration
     * reads them again.
     */
    List<Node> usedBy(Node.Loop loop) {
        Stream<Node> used =
                graph.nodes().stream().filter(node -> isIn(loop, node)).flatMap(node -> node.inputs().stream());
        return Stream.concat(used, broadcastSources(graph.number(loop)).stream())
                .filter(node -> !isIn(loop, node) && !node.isReadByEachConsumer())
                .toList();
    }

    /** Returns the constant output names of the definition. */
    List<String> outputNames() {
        return graph.outputNames();
    }

    /** Calls the definition again and checks that it builds the same graph. */
    JobGraph redefine() {
        JobGraph again = define();
        again.checkFingerprint(graph.fingerprint());
        return again;
    }

    /** Returns the names of the inputs that the job reads. */
    InputNames inputNames() {
        Set<String> names = new LinkedHashSet<>();
        boolean readsOthers = false;
        for (Node node : graph.nodes()) {
            if (node instanceof Node.Read read && !(read.source() instanceof SourceKind.Generated)) {
                names.addAll(read.inputNames());
                readsOthers |= read.inputNames().isEmpty();
            } else if (node instanceof Node.Staged staged) {
                names.addAll(staged.operator().inputNames());
            }
        }
        return new InputNames(names, readsOthers);
    }
}
