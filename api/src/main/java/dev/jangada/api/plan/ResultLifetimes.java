package dev.jangada.api.plan;

import dev.jangada.api.plan.Schedule.EndOfRound;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;

/** Finds out how long the results of steps are read, so that workers keep them no longer. */
record ResultLifetimes(DataNodes nodes, Schedule schedule, List<Ending> ends, List<JobValue<?>> values) {

    /** The outputs that are written in the body of a loop. */
    List<Integer> endsOf(Node.Loop loop) {
        return IntStream.range(0, ends.size())
                .filter(end -> schedule.loopOf(ends.get(end).data())
                        .filter(found -> nodes.number(found) == nodes.number(loop))
                        .isPresent())
                .boxed()
                .toList();
    }

    /** The numbers of the nodes whose results are read from an entry on, or by the next round of the loop that it is in. */
    Set<Integer> needed(int next, SortedMap<Integer, String> made) {
        Set<Integer> needed = new HashSet<>();
        for (int i = next; i <= schedule.entries().size(); i++) {
            for (Node node : read(i)) {
                needed.add(StepCutter.key(nodes, node, made));
            }
        }
        for (int i = next; i < schedule.entries().size(); i++) {
            if (schedule.entries().get(i) instanceof EndOfRound loop && loop.first() <= next) {
                int begin = nodes.number(loop.node().input());
                for (int inLoop = loop.first(); inLoop <= i; inLoop++) {
                    read(inLoop).stream()
                            .map(nodes::number)
                            .filter(number -> number < begin)
                            .forEach(needed::add);
                }
            }
        }
        return needed;
    }

    /** The nodes whose results an entry of the schedule may read; the last step stands behind it. */
    private Set<Node> read(int index) {
        Set<Node> read = Collections.newSetFromMap(new IdentityHashMap<>());
        int order = index < schedule.entries().size()
                ? schedule.entries().get(index).order()
                : Integer.MAX_VALUE;
        int loop = schedule.loopAt(index);
        for (JobValue<?> value : values) {
            if (value.definedBefore() <= order && value.isVisibleIn(loop)) {
                value.source().ifPresent(read::add);
            }
        }
        if (index == schedule.entries().size()) {
            if (!schedule.isWrittenBefore()) {
                ends.stream()
                        .map(Ending::data)
                        .filter(data -> schedule.loopOf(data).isEmpty())
                        .forEach(data -> addOrigins(data, read));
            }
        } else if (schedule.entries().get(index) instanceof EndOfRound round) {
            read.add(round.node().end());
            endsOf(round.node()).forEach(end -> read.add(ends.get(end).data()));
        } else {
            Node node = schedule.entries().get(index).node();
            node.madeOf().forEach(source -> addOrigins(source, read));
            schedule.small(node).ifPresent(read::add);
        }
        return read;
    }

    private void addOrigins(Node node, Set<Node> origins) {
        if (schedule.isOrigin(node)) {
            origins.add(node);
        } else {
            node.madeOf().forEach(source -> addOrigins(source, origins));
        }
    }
}
