package dev.jangada.api.plan;

import dev.jangada.api.MapFunction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Orders what a job computes in steps of its own: each grouping, and what several others or a loop need. What is between them happens
 * in the step before. Each entry comes after all that was defined before its last function, so a function finds every shared
 * value that it can know of.
 */
final class Schedule {
    private final DataNodes nodes;
    /** Several are written by a last step of their own. */
    private final boolean hasOneOutput;
    /** What is read as it is, by whom it concerns: it is computed once. */
    private final Set<Node> kept = Collections.newSetFromMap(new IdentityHashMap<>());

    private final List<Entry> entries = new ArrayList<>();
    /** Joins that are computed where their data sets are read, for which nothing has to move. */
    private final Set<Node> joined;
    /** The second data sets of joins which each task can hold if they are small, by the join. */
    private final IdentityHashMap<Node, Node> small = new IdentityHashMap<>();

    private final Locations locations;

    /** One or no step. */
    sealed interface Entry {
        /** Its place among all that was defined. */
        int order();

        Node node();
    }

    /**
     * Something to compute.
     *
     * @param node what
     * @param order the number of the last thing defined that is needed for it
     * @param way what follows in the same step
     */
    record Compute(Node node, int order, Way way) implements Entry {}

    /**
     * The end of a round.
     *
     * @param node the loop
     * @param order the number of the loop
     * @param first the entry at which a round begins
     */
    record EndOfRound(Node.Loop node, int order, int first) implements Entry {}

    /**
     * Leads from a node to the place where its step ends.
     *
     * @param steps functions on the way
     * @param end the last node that the step makes; the output of the job if empty
     * @param grouping the grouping that takes the pairs, if it is one, and the function that makes them
     */
    record Way(List<RecordStep> steps, Optional<Node> end, Optional<ToGrouping> grouping) {
        static Way as(Node node) {
            return new Way(List.of(), Optional.of(node), Optional.empty());
        }
    }

    /** Names a grouping, and what makes pairs for it. */
    record ToGrouping(Node.Grouping grouping, MapFunction<Object, Object, Object> function) {}

    private Schedule(DataNodes nodes, boolean hasOneOutput) {
        this.nodes = nodes;
        this.hasOneOutput = hasOneOutput;
        this.joined = CoPartitioned.joins(nodes);
        this.locations = new Locations(nodes);
    }

    /**
     * The order for all nodes of a job.
     *
     * @param written what the job writes
     * @param shared what functions ask for
     */
    static Schedule of(DataNodes nodes, List<Node> written, Iterable<Node> shared) {
        Schedule schedule = new Schedule(nodes, written.size() == 1);
        shared.forEach(schedule.kept::add);
        Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Node node : written) {
            boolean isWrittenTwice = !seen.add(node) && !(node instanceof Node.Read);
            if (isWrittenTwice
                    || !nodes.users(node).isEmpty()
                    || schedule.loopOf(node).isPresent()) {
                schedule.kept.add(node);
            }
        }
        schedule.findKept();
        schedule.addEntries();
        schedule.findSmall();
        schedule.order();
        return schedule;
    }

    List<Entry> entries() {
        return entries;
    }

    Locations locations() {
        return locations;
    }

    /** Returns the loop that the entry with an index belongs to, as {@link JobValue#loop} names it. */
    int loopAt(int index) {
        for (int i = index; i < entries.size(); i++) {
            if (entries.get(i) instanceof EndOfRound end && end.first() <= index) {
                return nodes.number(end.node().input());
            }
        }
        return JobValue.NO_LOOP;
    }

    private void findKept() {
        for (Node node : nodes.all()) {
            if (node instanceof Node.RoundInput input) {
                kept.add(input.start());
            } else if (node instanceof Node.Loop loop) {
                kept.add(loop.end());
            }
            boolean isRead = node instanceof Node.Read;
            List<Node> users = nodes.users(node);
            if (!isRead && (users.size() > 1 || users.stream().anyMatch(user -> isRepeatedFor(node, user)))) {
                kept.add(node);
            }
            if (joined.contains(node) && CoPartitioned.stored(node).isEmpty()) {
                kept.addAll(node.madeOf());
            }
        }
        kept.removeIf(node -> node instanceof Node.RoundInput || node instanceof Node.Loop);
    }

    /** Whether a loop uses what was made before it. */
    private boolean isRepeatedFor(Node node, Node user) {
        return nodes.all().stream()
                .filter(Node.Loop.class::isInstance)
                .map(Node.Loop.class::cast)
                .anyMatch(loop -> nodes.number(node) < nodes.number(loop.input())
                        && nodes.number(user) > nodes.number(loop.input())
                        && nodes.number(user) < nodes.number(loop));
    }

    /** The loop in whose body a node was defined. */
    Optional<Node.Loop> loopOf(Node node) {
        int number = nodes.number(node);
        return nodes.all().stream()
                .filter(Node.Loop.class::isInstance)
                .map(Node.Loop.class::cast)
                .filter(loop -> number > nodes.number(loop.input()) && number < nodes.number(loop))
                .findFirst();
    }

    private void addEntries() {
        Set<Node> onTheWay = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Node node : nodes.all()) {
            if (grouping(node).isPresent()) {
                Way way = way(node);
                way.end().filter(end -> end != node).ifPresent(onTheWay::add);
                entries.add(new Compute(node, order(way), way));
            }
        }
        for (Node node : nodes.all()) {
            if (kept.contains(node) && grouping(node).isEmpty() && !onTheWay.contains(node)) {
                entries.add(new Compute(node, nodes.number(node), Way.as(node)));
            } else if (node instanceof Node.Loop loop) {
                entries.add(new EndOfRound(loop, nodes.number(loop), 0));
            }
        }
    }

    /** Finds joins that need not bring pairs together: what they make goes on to another grouping, so its order does not matter. */
    private void findSmall() {
        for (Entry entry : List.copyOf(entries)) {
            if (entry.node() instanceof Node.Grouping join
                    && ((Compute) entry).way().grouping().isPresent()
                    && Join.oneByOne(join).isPresent()
                    && origins(join.sides().get(0).pairs()).stream().noneMatch(this::isSortedFor)) {
                Node second = join.sides().get(1).pairs();
                if (!isOrigin(second) && origins(second).stream().allMatch(Node.Read.class::isInstance)) {
                    small.put(join, second);
                    entries.add(new Compute(second, nodes.number(second), Way.as(second)));
                } else if (isOrigin(second) && !isSortedFor(second)) {
                    small.put(join, second);
                }
            }
        }
    }

    private List<Node> origins(Node node) {
        return isOrigin(node)
                ? List.of(node)
                : node.madeOf().stream()
                        .flatMap(source -> origins(source).stream())
                        .toList();
    }

    /** The second data set of a join, if each task could hold it. */
    Optional<Node> small(Node join) {
        return Optional.ofNullable(small.get(join));
    }

    /** Whether an entry is only there so that tasks can hold what it computes. */
    boolean isForHolding(Entry entry) {
        return isForHolding(entry.node());
    }

    /** Whether a node is computed in a step of its own only if its input is small, so that tasks can hold it. */
    boolean isForHolding(Node node) {
        return !isOrigin(node) && small.containsValue(node);
    }

    private void order() {
        entries.sort(Comparator.comparingInt(Entry::order).thenComparingInt(entry -> nodes.number(entry.node())));
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof EndOfRound end) {
                entries.set(
                        i,
                        new EndOfRound(
                                end.node(), end.order(), firstAfter(end.node().input())));
            }
        }
    }

    private int firstAfter(Node.RoundInput input) {
        int first = 0;
        while (entries.get(first).order() < nodes.number(input)) {
            first++;
        }
        return first;
    }

    private int order(Way way) {
        if (way.grouping().isPresent()) {
            return nodes.number(way.grouping().get().grouping());
        }
        return way.end().map(nodes::number).orElse(Integer.MAX_VALUE);
    }

    /** Follows what becomes of a grouping, as far as one step can do that. */
    private Way way(Node grouping) {
        List<RecordStep> steps = new ArrayList<>();
        Node node = grouping;
        boolean isAlone = true;
        while (!kept.contains(node)) {
            List<Node> users = nodes.users(node);
            if (users.isEmpty()) {
                return isAlone && hasOneOutput ? new Way(steps, Optional.empty(), Optional.empty()) : Way.as(grouping);
            }
            Node user = users.get(0);
            if (user instanceof Node.Step step) {
                steps.add(step.step());
            } else if (user instanceof Node.Union) {
                isAlone = false;
            } else {
                return user instanceof Node.Grouping next ? toGrouping(grouping, steps, node, next) : Way.as(grouping);
            }
            node = user;
        }
        return isAlone ? new Way(steps, Optional.of(node), Optional.empty()) : Way.as(grouping);
    }

    /** Pairs for a grouping are sorted for it at once, unless their order has to be sampled first. */
    private static Way toGrouping(Node from, List<RecordStep> steps, Node last, Node.Grouping next) {
        if (next.stage().partitioning() instanceof Partitioning.ByRange) {
            return Way.as(from);
        }
        MapFunction<Object, Object, Object> function = next.sides().stream()
                .filter(side -> side.pairs() == last)
                .findFirst()
                .orElseThrow()
                .function();
        return new Way(steps, Optional.of(from), Optional.of(new ToGrouping(next, function)));
    }

    /** The grouping that a node is, if that takes a step. */
    Optional<Node.Grouping> grouping(Node node) {
        return node instanceof Node.Grouping grouping && !joined.contains(node)
                ? Optional.of(grouping)
                : Optional.empty();
    }

    /** Whether a node is read as a whole, and not made again by each that uses it. */
    boolean isOrigin(Node node) {
        return kept.contains(node)
                || node instanceof Node.Read
                || grouping(node).isPresent()
                || node instanceof Node.RoundInput
                || node instanceof Node.Loop;
    }

    /** Whether what a node makes is left as pairs that are sorted for a grouping. */
    boolean isSortedFor(Node node) {
        return entries.stream()
                .anyMatch(entry -> entry.node() == node
                        && entry instanceof Compute compute
                        && compute.way().grouping().isPresent());
    }

    /** Whether what a node makes is kept for others as it is. */
    boolean isKept(Node node) {
        return kept.contains(node);
    }

    /** Whether the last entry writes the output, so that no step follows it. */
    boolean isWrittenBefore() {
        return !entries.isEmpty()
                && entries.get(entries.size() - 1) instanceof Compute last
                && last.way().end().isEmpty();
    }
}
