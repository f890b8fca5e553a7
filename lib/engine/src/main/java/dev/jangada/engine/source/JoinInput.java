package dev.jangada.engine.source;

import dev.jangada.api.type.Type;
import dev.jangada.data.HashPartition;
import dev.jangada.engine.run.MergeCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.TwoWayMergeCursor;
import dev.jangada.engine.shuffle.ResultSegments;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.transform.JoinValue;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Reads one hash partition of the stored sides of a merge join, whatever their number of parts. Owned by one thread.
 */
public final class JoinInput implements Closeable {
    private final ResultSegments segments;
    private final List<RecordCursor> sides = new ArrayList<>();

    private JoinInput(ResultSegments segments) {
        this.segments = segments;
    }

    /** Opens the parts that overlap a partition, and fetches those that are on other workers. */
    public static JoinInput open(
            List<SourceKind.StepResult> results, HashPartition partition, TaskEnvironment environment)
            throws IOException, TaskException {
        List<StepResultParts.Part> parts = new ArrayList<>();
        for (SourceKind.StepResult result : results) {
            for (HashPartition stored :
                    partition.overlapping(environment.steps().count(result.step()))) {
                parts.add(new StepResultParts.Part(result.step(), stored.index()));
            }
        }
        JoinInput input = new JoinInput(ResultSegments.open(parts, environment));
        try {
            Iterator<RecordCursor> opened = input.segments.cursors().iterator();
            for (SourceKind.StepResult result : results) {
                Type<Object> keyType = result.types().keyType().orElseThrow();
                List<RecordCursor> side = new ArrayList<>();
                for (HashPartition stored :
                        partition.overlapping(environment.steps().count(result.step()))) {
                    side.add(new PartitionFilter(opened.next(), stored, partition, keyType));
                }
                input.sides.add(MergeCursor.of(side));
            }
            return input;
        } finally {
            if (input.sides.size() < results.size()) {
                input.close();
            }
        }
    }

    /** Returns the sorted pairs of one of the results. */
    public RecordCursor side(int index) {
        return sides.get(index);
    }

    /** Returns a decoder of {@link JoinValue}s for a merge whose first cursor is the build side. */
    public static Type.Decoder<Object> decoder(TwoWayMergeCursor merged, Type<Object> build, Type<Object> probe) {
        Type.Decoder<Object> buildValues = TypedValues.copyingDecoder(build);
        Type.Decoder<Object> probeValues = TypedValues.copyingDecoder(probe);
        return (bytes, offset, length) -> merged.isFromFirst()
                ? new JoinValue(true, buildValues.decode(bytes, offset, length), length)
                : new JoinValue(false, probeValues.decode(bytes, offset, length), length);
    }

    @Override
    public void close() throws IOException {
        segments.close();
    }
}
