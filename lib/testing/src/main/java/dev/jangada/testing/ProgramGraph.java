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
 * Holds the graph of a definition, and makes it again for each task, as an engine does: functions of one task see nothing of those
 * of others.
 */
final class ProgramGraph {
    static final int NO_LOOP = -1;

    private final JobDefinition definition;
    private final Map<String, String> arguments;
    private final JobGraph graph;
    /** What is read again after it was computed. */
    private final Set<Node> materialized = Collections.newSetFromMap(new IdentityHashMap<>());

    ProgramGraph(JobDefinition definition, Map<String, String> arguments) {
        this.definition = definition;
        this.arguments = Map.copyOf(arguments);
        this.graph = JobGraph.of(definition, Arguments.of(arguments));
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

    /** Whether a loop uses what was made before it. */
    private boolean isUsedInLaterLoop(Node node, Node user) {
        int loop = loopAround(graph.number(user));
        return loop != NO_LOOP && loop != loopAround(graph.number(node));
    }

    /** The number of the loop in whose body the data set with a number is made. */
    private int loopAround(int number) {
        for (Node node : graph.nodes()) {
            if (node instanceof Node.Loop loop && graph.number(loop.input()) <= number && number < graph.number(loop)) {
                return graph.number(loop);
            }
        }
        return NO_LOOP;
    }

    /** The graph that all tasks are parts of. */
    JobGraph graph() {
        return graph;
    }

    /** Whether several others need a data set, or one does several times: it is computed once. */
    boolean isMaterialized(Node node) {
        return materialized.contains(node);
    }

    /** Whether a data set is made in each round of a loop. */
    boolean isIn(Node.Loop loop, Node node) {
        return loopAround(graph.number(node)) == graph.number(loop);
    }

    /** What is written of that which is made in the body of a loop with some number, or in none: places among the ends of the graph. */
    List<Integer> sinksIn(int loop) {
        return IntStream.range(0, graph.sinks().size())
                .filter(end -> loopAround(graph.number(graph.sinks().get(end).input())) == loop)
                .boxed()
                .toList();
    }

    /** What functions ask for, as far as it was defined in the body of a loop with some number, or in none. */
    List<Node> broadcastSources(int loop) {
        List<Node> asked = new ArrayList<>();
        for (BroadcastValue<?> value : graph.broadcastValues()) {
            if (loopAround(value.definedBefore() - 1) == loop) {
                value.source().ifPresent(asked::add);
            }
        }
        return asked;
    }

    /** Returns the data sets from before a loop that its body uses or shares, except for inputs, which each round reads again. */
    List<Node> usedBy(Node.Loop loop) {
        Stream<Node> used =
                graph.nodes().stream().filter(node -> isIn(loop, node)).flatMap(node -> node.inputs().stream());
        return Stream.concat(used, broadcastSources(graph.number(loop)).stream())
                .filter(node -> !isIn(loop, node) && !node.isReadByEachConsumer())
                .toList();
    }

    /** The names of outputs that the definition says. */
    List<String> outputNames() {
        return graph.outputNames();
    }

    /** The graph made again. */
    JobGraph redefine() {
        JobGraph again = JobGraph.of(definition, Arguments.of(arguments));
        again.checkFingerprint(graph.fingerprint());
        return again;
    }

    /** The names of the inputs that the program reads. */
    InputNames inputNames() {
        Set<String> names = new LinkedHashSet<>();
        boolean readsOthers = false;
        for (Node node : graph.nodes()) {
            if (node instanceof Node.Read read && !(read.source() instanceof SourceKind.Generated)) {
                names.addAll(read.inputNames());
                readsOthers |= read.inputNames().isEmpty();
            }
        }
        return new InputNames(names, readsOthers);
    }
}
