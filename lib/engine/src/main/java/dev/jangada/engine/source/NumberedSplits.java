package dev.jangada.engine.source;

import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/** The input of a branch whose splits are just numbers: generated tasks, or the parts of an earlier result. */
final class NumberedSplits implements SourceInput {
    /** The budget of a sample, unless {@link Probe#MIN_PLACES} splits are larger. */
    private static final long SAMPLE_BYTES_PER_PARTITION = 8 << 20;

    /** The index of the branch. */
    private final int source;

    /** Supplies the number of splits. */
    private final IntSupplier count;

    NumberedSplits(int source, IntSupplier count) {
        this.source = source;
        this.count = count;
    }

    /** Returns an input with one split for each part of the step that has the most parts. */
    static NumberedSplits ofParts(int source, List<String> steps, TaskEnvironment environment) {
        return new NumberedSplits(
                source,
                () -> steps.stream().mapToInt(environment.steps()::count).max().orElseThrow());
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
        return IntStream.range(0, count.getAsInt())
                .mapToObj(number -> new Split(number, source, List.of()))
                .toList();
    }

    @Override
    public boolean isSampleRepresentative() {
        return false;
    }

    /**
     * Samples one split of each group of consecutive splits. It is read to its end, because a part is often sorted. The
     * mean size of the splits so far decides how large the next group must be to stay within the budget.
     */
    @Override
    public void sample(int partitions, Probe.Visitor visitor) throws IOException, TaskException {
        int all = count.getAsInt();
        long bytes = 0;
        int read = 0;
        for (int next = 0; next < all && !visitor.isDone(); read++) {
            // A generated split has no bytes. Its cost is unknown, so few of them are sampled.
            long affordable = bytes == 0 ? 0 : SAMPLE_BYTES_PER_PARTITION * partitions * read / bytes;
            long places = Math.max(Probe.MIN_PLACES, Math.min(Probe.places(partitions), affordable));
            int group = read == 0 ? 1 : (int) Math.min(all - next, (all + places - 1) / places);
            Split split = new Split(next + group / 2, source, List.of());
            bytes += new Probe(split, group, (double) group / all, Probe.ALL).passTo(visitor);
            next += group;
        }
    }
}
