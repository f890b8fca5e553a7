package dev.jangada.planner;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.graph.Destination;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.ResultFormat;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Transform;
import dev.jangada.planner.transform.TypeSignature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Summarizes everything in a graph that determines how intermediate results are encoded and partitioned. New code may
 * continue the work of old code only if their signatures are equal. The bodies of functions are not included.
 *
 * <p>A signature has a hash for each operator, so that a difference can be located, and a last one for the whole job.
 * Running jobs store it, so a release that computes it differently cannot resume their work.
 */
public final class GraphSignature {
    /** Further operators are included in the last hash. */
    private static final int MAX_OPERATORS = 200;

    private GraphSignature() {}

    /** Returns the signature of a graph. */
    public static List<Integer> of(JobGraph graph) {
        List<Integer> all = graph.nodes().stream()
                .map(node -> describe(graph, node).hashCode())
                .toList();
        StringBuilder whole = new StringBuilder(all + " " + graph.fingerprint() + " " + graph.deterministic());
        for (SinkNode sink : graph.sinks()) {
            whole.append(' ')
                    .append(sink.name().orElse(""))
                    .append(' ')
                    .append(sink.types().map(GraphSignature::describe).orElse(""));
        }
        List<Integer> signature = new ArrayList<>(all.subList(0, Math.min(all.size(), MAX_OPERATORS)));
        signature.add(whole.toString().hashCode());
        return signature;
    }

    /**
     * Hashes what is fixed when a job is submitted, so that it cannot change even if the job starts again: the data
     * sets that it loads and saves, whether it has an output, and the types of an output that is not a directory of
     * files.
     */
    public static int ofSubmission(JobGraph graph) {
        boolean isTyped = graph.output().destination() == Destination.DATA_SET
                || graph.output().format() instanceof ResultFormat;
        return List.of(
                        new TreeSet<>(graph.inputNames().withLoaded(List.of())),
                        graph.writes(),
                        graph.traits().saveTarget().map(target -> target.name() + " " + target.appends()),
                        graph.outputTypes().filter(types -> isTyped).map(GraphSignature::describe))
                .toString()
                .hashCode();
    }

    /** Describes the first difference between a graph and an earlier signature, if there is one. */
    public static Optional<String> difference(JobGraph graph, List<Integer> earlier) {
        List<Integer> now = of(graph);
        for (int i = 0; i < Math.min(now.size(), earlier.size()) - 1; i++) {
            if (!now.get(i).equals(earlier.get(i))) {
                return Optional.of(
                        "the operator " + graph.callSite(graph.nodes().get(i))
                                + " is new, or has other inputs, parameters, types, partitioning or order");
            }
        }
        return now.equals(earlier)
                ? Optional.empty()
                : Optional.of("the last operators, outputs, broadcast variables or determinism of the job differ");
    }

    private static String describe(JobGraph graph, Node node) {
        String text =
                node.id() + " " + node.inputs().stream().map(graph::number).toList() + " " + graph.sortKey(node);
        text += " " + graph.callSite(node).method(); // Distinguishes the kinds of joins.
        if (node instanceof Node.Transformed transformed
                && transformed.transform() instanceof Transform.FlatMap flatMap
                && flatMap.function() instanceof Transform.Parameterized function) {
            text += " " + function.parameters();
        }
        if (node instanceof Node.Grouping grouping) {
            ShuffleSpec spec = grouping.spec();
            text += " " + describe(new ElementTypes(Optional.of(spec.keyType()), spec.valueType())) + " "
                    + spec.secondarySort().isPresent();
            if ((Object) spec.valueType() instanceof Aggregation aggregation) {
                text += " " + aggregation.signature();
            }
        }
        try {
            return graph.isEncoded(node) ? text + " " + describe(graph.typesOf(node)) : text;
        } catch (JobDefinitionException unsupported) {
            return text; // The grouping converts these elements before it encodes them.
        }
    }

    private static String describe(ElementTypes types) {
        return types.keyType().map(TypeSignature::of).orElse("") + " " + TypeSignature.of(types.valueType());
    }
}
