package dev.jangada.master.view;

import dev.jangada.core.Blob;
import dev.jangada.core.plan.PlanOutline;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.state.Job;
import dev.jangada.core.summary.StepSummaries;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.master.codec.SummaryCodec;
import dev.jangada.protocol.v1.StepNode;
import dev.jangada.protocol.v1.StepSource;
import dev.jangada.protocol.v1.UpcomingSteps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The steps of a job that count toward its result: those that have ended, the current one, and those that the planner
 * expects. All iterations of a loop's step share one node. Building it reads no attempts.
 */
public final class StepGraph {
    private final NavigableMap<Integer, Node> nodes = new TreeMap<>();

    /** The nodes by the numbers of their steps. Only the first and the last of merged iterations are known. */
    private final Map<Integer, Node> byNumber = new HashMap<>();

    private boolean runsInOneTask;
    private boolean hasMore;

    /** A step with all of its iterations. */
    public static final class Node {
        /** The description of its latest iteration. */
        StepNode step = StepNode.getDefaultInstance();

        /** The sources of its first iteration, which differ from the later ones in a loop. */
        List<StepSource> firstSources = List.of();

        /** Its iterations that have ended, oldest first. */
        final List<StepSummary> ended = new ArrayList<>();

        /** Whether its latest iteration is planned and has not ended. */
        boolean isCurrent;

        /** Whether it is expected after the current step, in the current iteration of its loop. */
        boolean isUpcoming;

        int currentIteration;

        public StepNode step() {
            return step;
        }

        public List<StepSource> firstSources() {
            return firstSources;
        }

        public List<StepSummary> ended() {
            return Collections.unmodifiableList(ended);
        }

        public boolean isCurrent() {
            return isCurrent;
        }

        public boolean isUpcoming() {
            return isUpcoming;
        }

        public Optional<StepSummary> lastFinished() {
            for (int i = ended.size() - 1; i >= 0; i--) {
                if (ended.get(i).outcome() == StepSummary.Outcome.FINISHED) {
                    return Optional.of(ended.get(i));
                }
            }
            return Optional.empty();
        }

        public long endedMillis() {
            return ended.stream().mapToLong(StepSummary::activeMillis).sum();
        }

        /** Returns its current or last iteration; 0 if it has not begun or is outside a loop. */
        public int iteration() {
            StepSummary last = ended.isEmpty() ? null : ended.get(ended.size() - 1);
            return isCurrent
                    ? currentIteration
                    : last == null || last.iteration() == 0 ? 0 : last.iteration() + last.iterations() - 1;
        }
    }

    private StepGraph() {}

    /** Returns the graph of a job that has not run. */
    public static StepGraph ofPlan(List<StepNode> steps) {
        StepGraph graph = new StepGraph();
        graph.addUpcoming(steps);
        return graph;
    }

    public static StepGraph of(Job job) {
        StepGraph graph = new StepGraph();
        StepSummaries summaries = job.summaries();
        Set<Integer> undone = StepViews.undoneSteps(job);
        for (StepSummary step : summaries.steps()) {
            if (step.entry() > 0 && !undone.contains(step.number())) {
                Node node = graph.nodes.computeIfAbsent(step.entry(), entry -> new Node());
                node.ended.add(step);
                graph.byNumber.put(step.number(), node);
                graph.byNumber.put(step.lastNumber(), node);
            }
        }
        for (Node node : graph.nodes.values()) {
            node.firstSources = parse(node.ended.get(0).node()).getSourcesList();
            node.step = parse(node.ended.get(node.ended.size() - 1).node());
        }
        Optional<PlanSummary> plan = job.currentStep().plan();
        PlanOutline outline = plan.map(PlanSummary::outline).orElse(PlanOutline.NONE);
        graph.runsInOneTask = parse(outline.step()).getRunsAll();
        if (job.currentStep().state().isWorking() && outline.entry() > 0) {
            Node node = graph.nodes.computeIfAbsent(outline.entry(), entry -> new Node());
            node.step = parse(outline.step());
            node.isCurrent = true;
            node.currentIteration =
                    job.currentStep().label().map(StepLabel::iteration).orElse(0);
            graph.byNumber.put(job.currentStep().id().number(), node);
        }
        UpcomingSteps upcoming = SummaryCodec.parse(
                plan.isPresent() ? outline.upcoming() : summaries.upcoming(),
                UpcomingSteps.getDefaultInstance(),
                UpcomingSteps.parser());
        graph.addUpcoming(upcoming.getStepsList());
        graph.hasMore = upcoming.getMore();
        graph.nodes.values().removeIf(node -> node.step.getEntry() == 0); // Its description was too large.
        return graph;
    }

    /** Decodes the planner's description of a step. */
    public static StepNode parse(Blob description) {
        return SummaryCodec.parse(description, StepNode.getDefaultInstance(), StepNode.parser());
    }

    private void addUpcoming(List<StepNode> steps) {
        for (StepNode step : steps) {
            Node node = nodes.computeIfAbsent(step.getEntry(), entry -> new Node());
            node.isUpcoming = true;
            if (node.step.getEntry() == 0) {
                node.step = step;
            }
            byNumber.putIfAbsent(step.getNumber(), node);
        }
    }

    /** Returns the nodes in the order in which they run. */
    public Collection<Node> nodes() {
        return nodes.values();
    }

    /** Returns the number that users see for the node with this entry, from 1. A step of a loop counts once. */
    public int number(int entry) {
        return nodes.headMap(entry).size() + 1;
    }

    /** Returns the node whose result a source reads. */
    public Optional<Node> producer(StepSource source) {
        return Optional.ofNullable(source.getStep() == 0 ? null : byNumber.get(source.getStep()))
                .filter(node -> nodes.get(node.step.getEntry()) == node);
    }

    /** Returns the current or last iteration of the loop with this id. */
    public int iteration(int loop) {
        return nodes().stream()
                .filter(node -> node.step.getLoop().getId() == loop)
                .mapToInt(Node::iteration)
                .max()
                .orElse(0);
    }

    /** Returns whether a step after the loop of {@code inLoop} has begun. */
    public boolean hasLeftLoop(Node inLoop) {
        return nodes.tailMap(inLoop.step.getEntry(), false).values().stream()
                .anyMatch(later ->
                        later.step.getLoop().getId() != inLoop.step.getLoop().getId()
                                && (later.isCurrent || !later.ended.isEmpty()));
    }

    /** Returns whether one task runs all steps, so that none of them is measured. */
    public boolean runsInOneTask() {
        return runsInOneTask;
    }

    /** Returns whether more steps are expected than the graph has. */
    public boolean hasMore() {
        return hasMore;
    }
}
