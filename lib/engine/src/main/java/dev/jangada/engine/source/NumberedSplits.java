package dev.jangada.engine.source;

import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * The input of a branch whose splits are just numbers: generated tasks, or the parts of an earlier result.
 *
 * @param source the index of the branch
 * @param count supplies the number of splits
 */
record NumberedSplits(int source, IntSupplier count) implements SourceInput {

    /** Returns an input with one split for each part. All the steps must have the same number of parts. */
    static NumberedSplits ofParts(int source, List<String> steps, TaskEnvironment environment) {
        return new NumberedSplits(source, () -> {
            List<Integer> counts =
                    steps.stream().map(environment.steps()::count).distinct().toList();
            if (counts.size() > 1) {
                throw new IllegalStateException("results that are read together have " + counts + " parts");
            }
            return counts.get(0);
        });
    }

    @Override
    public long bytes() {
        return 0;
    }

    @Override
    public int files() {
        return 0;
    }

    @Override
    public List<Split> cut(long splitBytes) {
        return spread(count.getAsInt());
    }

    @Override
    public boolean isSampleRepresentative() {
        return false;
    }

    @Override
    public List<Split> probes() {
        return spread(InputFiles.PROBES);
    }

    /** Returns a limited number of evenly spaced splits. */
    private List<Split> spread(int limit) {
        int all = count.getAsInt();
        int wanted = Math.min(limit, all);
        List<Split> splits = new ArrayList<>(wanted);
        for (int i = 0; i < wanted; i++) {
            splits.add(new Split((int) ((long) i * all / wanted), source, List.of()));
        }
        return splits;
    }
}
