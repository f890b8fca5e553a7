package dev.jangada.engine.split;

import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.input.Split;
import java.util.List;

/**
 * The result of split planning for one step.
 *
 * @param splits one split for each map task, in input order
 * @param ranges the key ranges of the partitions, or {@link KeyRanges#NONE} without a total order
 * @param inputBytes the total size of the input files
 * @param files the number of input files
 */
public record SplitPlan(List<Split> splits, KeyRanges ranges, long inputBytes, int files) {

    /** Copies the list. */
    public SplitPlan {
        splits = List.copyOf(splits);
    }
}
