package dev.jangada.engine.shuffle;

import dev.jangada.engine.collect.Combiners;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/**
 * Opens parts of earlier results, and fetches those that are on other workers. Owned by one thread.
 */
public final class ResultSegments implements Closeable {
    private final StepResultParts.Opened source;
    private final ShuffledSegments segments;

    public ResultSegments(StepResultParts.Opened source, ShuffledSegments segments) {
        this.source = source;
        this.segments = segments;
    }

    public static ResultSegments open(List<StepResultParts.Part> parts, TaskEnvironment environment)
            throws IOException, TaskException {
        ResultSegments opened = new ResultSegments(
                environment.steps().open(parts),
                new ShuffledSegments(
                        new ReduceTask(0, 0, parts.size(), 1),
                        environment,
                        Combiners.none(environment.cancellation()),
                        new CounterTally()));
        try {
            opened.segments.fetchAll(opened.source);
            return opened;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            opened.close();
            throw new TaskCancelledException("the attempt was interrupted");
        } catch (Throwable e) {
            opened.close();
            throw e;
        }
    }

    /** Returns the records of each part, in their stored order. */
    public List<List<RecordRange>> parts() throws IOException, TaskException {
        return segments.pieces().stream()
                .map(part -> part.stream().map(ShuffledSegments.Piece::range).toList())
                .toList();
    }

    /** Returns a cursor over the records of all parts in their stored order, which the caller closes. */
    public RecordCursor records() throws IOException, TaskException {
        return RecordRange.open(parts().stream().flatMap(List::stream).toList());
    }

    /**
     * Passes the records of all parts to a visitor, in their stored order, until it returns false.
     *
     * @return whether all records were visited
     */
    public boolean visit(Predicate<RecordCursor> visitor) throws IOException, TaskException {
        try (RecordCursor all = records()) {
            while (all.advance()) {
                if (!visitor.test(all)) {
                    return false;
                }
            }
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        try (source) {
            segments.close();
        }
    }
}
