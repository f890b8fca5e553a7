package dev.jangada.engine.source;

import dev.jangada.api.type.Type;
import dev.jangada.data.HashPartition;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.shuffle.ResultSegments;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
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
    private final List<List<RecordRange>> sides = new ArrayList<>();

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
            Iterator<List<RecordRange>> opened = input.segments.parts().iterator();
            for (SourceKind.StepResult result : results) {
                Type<Object> keyType = result.types().keyType().orElseThrow();
                List<RecordRange> side = new ArrayList<>();
                for (HashPartition stored :
                        partition.overlapping(environment.steps().count(result.step()))) {
                    for (RecordRange all : opened.next()) {
                        side.add(new RecordRange(
                                all.bytes(),
                                all.records(),
                                () -> new PartitionFilter(all.open(), stored, partition, keyType)));
                    }
                }
                input.sides.add(side);
            }
            return input;
        } finally {
            if (input.sides.size() < results.size()) {
                input.close();
            }
        }
    }

    /** Returns the pairs of one of the results. */
    public List<RecordRange> side(int index) {
        return sides.get(index);
    }

    /** Returns a decoder of {@link JoinValue}s for a cursor whose first input is the build side. */
    public static Type.Decoder<Object> decoder(
            RecordCursor merged, Type.Decoder<Object> buildValues, Type.Decoder<Object> probeValues) {
        return (bytes, offset, length) -> merged.isFromFirst()
                ? new JoinValue(true, buildValues.decode(bytes, offset, length), length)
                : new JoinValue(false, probeValues.decode(bytes, offset, length), length);
    }

    @Override
    public void close() throws IOException {
        segments.close();
    }
}
