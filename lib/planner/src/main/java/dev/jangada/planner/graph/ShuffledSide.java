package dev.jangada.planner.graph;

import dev.jangada.common.type.ElementTypes;
import java.util.List;

/**
 * A side of a join that earlier steps have written completely, in the form of shuffle output for that join.
 *
 * @param steps the ids of those steps, in merge order
 * @param partitions the number of partitions in each of their run files
 * @param types the types of the side's keys and values
 */
public record ShuffledSide(List<String> steps, int partitions, ElementTypes types) {
    /** Copies the list. */
    public ShuffledSide {
        steps = List.copyOf(steps);
    }
}
