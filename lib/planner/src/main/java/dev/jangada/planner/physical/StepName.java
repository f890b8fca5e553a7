package dev.jangada.planner.physical;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.type.RecordType;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.CallSite;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names a step and its tables in the user's terms. A step has the last name that the job gave to one of its operators.
 * Without one, it is named after its main operator and that operator's data, as in {@code join orders with customer}.
 *
 * <p>Names affect no decision. They are computed on request, because they may resolve types that the tasks do not need.
 *
 * @param call the call that the step executes
 * @param inputs the data that this call reads: one node, the two sides of a join, or none for several outputs
 * @param preparesSide whether the step only computes its one input for a later join, which is {@code call}
 */
public record StepName(
        NodeTable nodes, StepOperators operators, CallSite call, List<Node> inputs, boolean preparesSide) {

    /** Returns the name of the step. */
    public String title() {
        return ownNodes()
                .filter(node -> !(node instanceof Node.Read))
                .flatMap(node -> nodes.name(node).stream())
                .reduce((earlier, later) -> later)
                .or(() -> mainOfSide().map(node -> phrase(nodes.callSite(node).method(), inputsOf(node))))
                .orElseGet(() -> phrase(preparesSide ? "partition" : call.method(), inputs));
    }

    /** Returns a copy for a stage, which its operator has named. */
    public StepName ofStage(String name) {
        return new StepName(
                nodes,
                operators,
                new CallSite(name, call.line(), call.instruction(), call.code(), call.suppressed()),
                List.of(),
                false);
    }

    /** Returns the source line of the step's main operator, or an empty string. */
    public String line() {
        return mainOfSide().map(nodes::callSite).orElse(call).line();
    }

    /** Returns the name of the table that a branch of the step reads, or an empty string if it has none. */
    public String table(int branch, List<String> inputNames) {
        int first = operators.branches().get(branch).get(0);
        return first < nodes.all().size() && nodes.all().get(first) instanceof Node.Read read
                ? subject(read)
                : InputNames.display(inputNames);
    }

    /** Returns the data that a node reads. A source stands for its own data. */
    public static List<Node> inputsOf(Node node) {
        return node instanceof Node.Read ? List.of(node) : node.inputs();
    }

    private Stream<Node> ownNodes() {
        return Stream.concat(operators.branches().stream().flatMap(List::stream), operators.reduce().stream())
                .filter(number -> number < nodes.all().size())
                .sorted()
                .map(nodes.all()::get);
    }

    /**
     * Returns the last join that a side is computed with, or else its last operator that does more than compute keys.
     */
    private Optional<Node> mainOfSide() {
        return ownNodes()
                .filter(node -> preparesSide && !nodes.callSite(node).toString().equals(call.toString()))
                .filter(node -> !(node instanceof Node.Transformed step && step.transform() instanceof Transform.KeyBy))
                .reduce((earlier, later) ->
                        earlier instanceof Node.Grouping && !(later instanceof Node.Grouping) ? earlier : later);
    }

    private String phrase(String method, List<Node> data) {
        String first = data.isEmpty() ? "" : subject(data.get(0));
        String second = data.size() > 1 ? subject(data.get(1)) : "";
        return method + (first.isEmpty() ? "" : " " + first) + (second.isEmpty() ? "" : " with " + second);
    }

    /**
     * Names data after the nearest named data set or table that it comes from. Aggregated or united data is no longer
     * that table, and is named after its record type. The result is empty if there is neither.
     */
    private String subject(Node data) {
        String type = "";
        for (Node node = data; ; node = node.inputs().get(0)) {
            Optional<String> given = nodes.name(node);
            if (given.isPresent()) {
                return given.get();
            } else if (node instanceof Node.Read read) {
                String table = read.inputNames().isEmpty() ? recordName(read) : InputNames.display(read.inputNames());
                return table.isEmpty() ? type : table;
            }
            type = type.isEmpty() ? recordName(node) : type;
            if (node instanceof Node.Union
                    || node instanceof Node.Staged
                    || (node instanceof Node.Grouping && node.inputs().size() == 1)) {
                return type;
            }
        }
    }

    private String recordName(Node node) {
        try {
            boolean isOfScript = !nodes.callSite(node).code().isEmpty(); // Its Java types are not the user's.
            return !isOfScript && (Object) nodes.types(node).valueType() instanceof RecordType<?> type
                    ? type.name().replaceFirst("(?s)\\(.*", "")
                    : "";
        } catch (JobDefinitionException unsupported) {
            return ""; // Records that are never encoded need no supported type.
        }
    }

    /** Returns the name with the source line, such as {@code filter users (Visits.java:17)}. */
    @Override
    public String toString() {
        return line().isEmpty() ? title() : title() + " (" + line() + ")";
    }
}
