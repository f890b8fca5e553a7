package dev.jangada.planner.physical;

import static java.util.Objects.requireNonNull;

import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The stage of a staged operator at which a cursor stands. Owned by one attempt. */
public final class StagedStep {
    private final StagedOperator operator;

    /** Makes the calls to the operator. */
    private final StageContract contract;

    /** The planned stage, or a stand-in for all remaining ones. */
    private final StagePlan stage;

    /** The id of the step that has written each result, by the operator's number for that result. */
    private final SortedMap<Integer, String> steps;

    public StagedStep(
            StagedOperator operator, StageContract contract, StagePlan stage, SortedMap<Integer, String> steps) {
        this.operator = operator;
        this.contract = contract;
        this.stage = stage;
        this.steps = steps;
    }

    public StagedOperator operator() {
        return operator;
    }

    public StageContract contract() {
        return contract;
    }

    public StagePlan stage() {
        return stage;
    }

    public SortedMap<Integer, String> steps() {
        return steps;
    }

    /** Returns the stage at a cursor, or empty if its entry is of another kind. */
    public static Optional<StagedStep> at(NodeTable nodes, PhysicalPlan plan, PlanCursor cursor) {
        if (cursor.entry() == plan.entries().size()
                || !(plan.entries().get(cursor.entry()).node() instanceof Node.Staged node)) {
            return Optional.empty();
        }
        SortedMap<Integer, String> steps = new TreeMap<>();
        for (int i = 0; i < node.inputs().size(); i++) {
            steps.put(
                    StagedOperator.resultOfInput(i),
                    cursor.results().get(nodes.number(node.inputs().get(i))));
        }
        StageCursor at = cursor.stages();
        cursor.results()
                .headMap(StageCursor.resultKey(at.stage()))
                .forEach((key, step) -> steps.put(key - StageCursor.resultKey(0), step));
        String name =
                (at.stage() == 0 ? "" : "the rest of ") + nodes.callSite(node).method();
        StageContract contract =
                new StageContract(node.operator(), at.stage(), node.inputs().size(), at.kept());
        StagePlan stage = at.isPlanned()
                ? contract.stage(at.bytes().toByteArray())
                : unplanned(name, List.copyOf(steps.keySet()));
        return Optional.of(new StagedStep(node.operator(), contract, stage, steps));
    }

    /** Returns a stand-in for all stages that have not been planned, for checks and previews. */
    public static StagePlan unplanned(String name, List<Integer> reads) {
        return new StagePlan(
                new StagePlan.Outline(name, List.of(), reads, List.of(), 0),
                Optional.empty(),
                1,
                0,
                Set.of(),
                Map.of(),
                Utf8.of(""),
                task -> {
                    throw new IllegalStateException("a stage of " + name + " runs without a plan");
                });
    }

    /** Returns the ids of the steps that have written some results. */
    public List<String> stepsOf(List<Integer> results) {
        return results.stream()
                .map(result -> requireNonNull(steps.get(result), "the result was not kept"))
                .toList();
    }

    MapBranch branch(List<Transform> transforms) {
        return new MapBranch(
                stage.scan()
                        .<SourceKind>map(scan -> new SourceKind.Files(scan.format()))
                        .orElseGet(() -> new SourceKind.Generated(stage.tasks())),
                stage.scan().map(StagePlan.Scan::input).stream().toList(),
                transforms,
                Optional.empty());
    }

    /** Replaces the results that no later stage reads by the result of this one, which is not the last. */
    public void finish(int number, String step, Map<Integer, String> results) {
        steps.keySet().stream()
                .filter(result -> result >= 0 && !stage.keeps().contains(result))
                .map(StageCursor::resultKey)
                .forEach(results::remove);
        results.put(StageCursor.resultKey(number), step);
    }
}
