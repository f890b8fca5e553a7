package dev.jangada.worker.task.input;

import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskException;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.worker.shuffle.SegmentFetcher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Combines the segments of several suppliers: a step's map outputs and the results of earlier steps. Renumbers them
 * consecutively for the engine. Used by the attempt's thread.
 */
public final class CompositeSegments implements StepResultParts.Opened {
    private final List<Part> parts = new ArrayList<>();
    private final int firstIndex;
    private int count;
    private int supplied;

    /** Creates an empty list of segments, whose numbers will start at {@code firstIndex}. */
    CompositeSegments(int firstIndex) {
        this.firstIndex = firstIndex;
    }

    @Override
    public int firstIndex() {
        return firstIndex;
    }

    /**
     * The segments of one supplier.
     *
     * @param first the combined number of its first segment
     * @param from the supplier's own index for that segment
     */
    private record Part(SegmentFetcher fetcher, int first, int from, int count) {
        int number(int index) {
            return index - from + first;
        }

        boolean has(int number) {
            return number >= first && number < first + count;
        }
    }

    /** Adds the segments of consecutive tasks, starting at index {@code from}. */
    public CompositeSegments add(SegmentFetcher fetcher, int from, int segments) {
        parts.add(new Part(fetcher, firstIndex + count, from, segments));
        count += segments;
        return this;
    }

    /** Returns the total number of segments. */
    public int count() {
        return count;
    }

    /** Returns whether some segments have not been supplied. */
    boolean hasMore() {
        return supplied < count;
    }

    @Override
    public Segment next() throws TaskException, IOException, InterruptedException {
        int number = firstIndex + supplied;
        Part part = parts.stream()
                .filter(each -> each.has(number))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a segment was requested after all were supplied"));
        try {
            Segment segment = part.fetcher().next();
            supplied++;
            int named = part.number(segment.mapIndex());
            return segment instanceof Segment.InFile file
                    ? new Segment.InFile(named, file.file(), file.offset(), file.length())
                    : new Segment.Streamed(named, segment.length(), ((Segment.Streamed) segment).stream());
        } catch (SegmentUnavailableException e) {
            throw part.first() == part.from()
                    ? e
                    : new SegmentUnavailableException(part.number(e.mapIndex()), e.getCause());
        }
    }

    /** Returns the report for an unreadable segment, or empty if that segment was never requested. */
    Optional<LostOutput> lost(int number, FetchErrorKind problem, String cause) {
        return parts.stream()
                .filter(part -> part.has(number))
                .findFirst()
                .flatMap(part -> part.fetcher().lost(number - part.first() + part.from(), problem, cause));
    }

    /** Returns one lost output for each other worker that is also unreachable. */
    List<LostOutput> unreachableOthers(int number) {
        return parts.stream()
                .filter(part -> part.has(number))
                .flatMap(part -> part.fetcher().unreachableOthers(number - part.first() + part.from()).stream())
                .toList();
    }

    @Override
    public void close() {
        parts.forEach(part -> part.fetcher().close());
    }
}
