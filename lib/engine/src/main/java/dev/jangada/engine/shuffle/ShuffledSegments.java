package dev.jangada.engine.shuffle;

import dev.jangada.engine.collect.Combiner;
import dev.jangada.engine.collect.Spills;
import dev.jangada.engine.run.MergeCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.run.SegmentReader;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentSource;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Fetches and merges the segments of a reduce attempt. Owned by one thread.
 *
 * <p>Segments may arrive in any order. Remote segments are held in memory up to half of the memory budget, and in files
 * beyond that. They are merged in map task order, in several passes if necessary.
 */
public final class ShuffledSegments implements Closeable {

    private final ReduceTask task;
    private final TaskEnvironment environment;
    private final Combiner combiner;
    private final CounterTally tally;
    /** Indexed by map task. An element is null until its segment has arrived. */
    private final @Nullable FetchedSegment[] segments;

    private final List<Path> files = new ArrayList<>();
    private final List<SegmentReader> open = new ArrayList<>();
    private long memory;
    private long bytes;

    /** A segment that is available locally. */
    private interface FetchedSegment {
        boolean isEmpty();

        SegmentReader open() throws IOException, TaskException;
    }

    private static final class InMemory implements FetchedSegment {
        private final int mapIndex;
        private final byte[] content;

        InMemory(int mapIndex, byte[] content) {
            this.mapIndex = mapIndex;
            this.content = content;
        }

        @Override
        public boolean isEmpty() {
            return content.length == 0;
        }

        @Override
        public SegmentReader open() {
            return SegmentReader.inMemory(content, mapIndex);
        }
    }

    /** A segment in a file. A map index of -1 marks an intermediate merge of this attempt. */
    private record OnDisk(int mapIndex, Path file, long offset, long length) implements FetchedSegment {
        @Override
        public boolean isEmpty() {
            return length == 0;
        }

        @Override
        public SegmentReader open() throws IOException, TaskException {
            try {
                return SegmentReader.inFile(file, offset, length, mapIndex);
            } catch (IOException e) {
                if (mapIndex < 0) {
                    throw e;
                }
                throw new SegmentUnavailableException(mapIndex, e);
            }
        }
    }

    public ShuffledSegments(ReduceTask task, TaskEnvironment environment, Combiner combiner, CounterTally tally) {
        this.task = task;
        this.environment = environment;
        this.combiner = combiner;
        this.tally = tally;
        this.segments = new FetchedSegment[task.maps()];
    }

    /** Fetches one segment from every map task. */
    public void fetchAll(SegmentSource source) throws IOException, TaskException, InterruptedException {
        for (int taken = 0; taken < task.maps(); taken++) {
            environment.cancellation().check();
            Segment segment = source.next();
            int index = segment.mapIndex();
            if (index < 0 || index >= segments.length || segments[index] != null) {
                throw new IllegalStateException("the segment of map " + index + " was not expected (again)");
            }
            segments[index] = store(segment);
            bytes += segment.length();
            environment.progress().progress(0.5 * (taken + 1) / task.maps());
        }
        tally.add(Counter.SHUFFLE_BYTES, bytes);
    }

    /** Returns the total size of the fetched segments. */
    public long bytes() {
        return bytes;
    }

    private FetchedSegment store(Segment segment) throws IOException, TaskException {
        if (segment instanceof Segment.InFile file) {
            return new OnDisk(file.mapIndex(), file.file(), file.offset(), file.length());
        }
        Segment.Streamed streamed = (Segment.Streamed) segment;
        try (InputStream stream = streamed.stream()) {
            if (memory + streamed.length() <= environment.memoryBytes() / 2) {
                return new InMemory(streamed.mapIndex(), readIntoMemory(streamed, stream));
            }
            return copyToFile(streamed, stream);
        }
    }

    private byte[] readIntoMemory(Segment.Streamed segment, InputStream stream) throws SegmentUnavailableException {
        byte[] content = new byte[Math.toIntExact(segment.length())];
        int read;
        try {
            read = stream.readNBytes(content, 0, content.length);
        } catch (IOException e) {
            throw new SegmentUnavailableException(segment.mapIndex(), e);
        }
        if (read < content.length) {
            throw endedEarly(segment, read);
        }
        memory += content.length;
        return content;
    }

    private FetchedSegment copyToFile(Segment.Streamed segment, InputStream stream) throws IOException, TaskException {
        Path file = newFile("shuffle-" + segment.mapIndex() + ".seg");
        byte[] chunk = new byte[64 << 10];
        long left = segment.length();
        try (OutputStream out = Files.newOutputStream(file)) {
            while (left > 0) {
                environment.cancellation().check();
                int read = readChunk(segment, stream, chunk, (int) Math.min(chunk.length, left));
                if (read < 0) {
                    throw endedEarly(segment, segment.length() - left);
                }
                out.write(chunk, 0, read);
                left -= read;
            }
        }
        return new OnDisk(segment.mapIndex(), file, 0, segment.length());
    }

    private static int readChunk(Segment.Streamed segment, InputStream stream, byte[] chunk, int length)
            throws SegmentUnavailableException {
        try {
            return stream.read(chunk, 0, length);
        } catch (IOException e) {
            throw new SegmentUnavailableException(segment.mapIndex(), e);
        }
    }

    private static SegmentUnavailableException endedEarly(Segment.Streamed segment, long got) {
        return new SegmentUnavailableException(
                segment.mapIndex(),
                new EOFException("the stream ended after " + got + " of " + segment.length() + " bytes"));
    }

    private Path newFile(String name) {
        Path file = environment.workDirectory().resolve(name);
        files.add(file);
        return file;
    }

    /** Returns a cursor over all segments in key order. Call this after {@link #fetchAll}. */
    public RecordCursor merged() throws IOException, TaskException {
        List<FetchedSegment> runs = new ArrayList<>();
        for (FetchedSegment segment : segments) {
            if (segment != null && !segment.isEmpty()) {
                runs.add(segment);
            }
        }
        for (int pass = 0; runs.size() > Spills.MERGE_WIDTH; pass++) {
            runs = mergeOnce(runs, pass);
        }
        return cursor(runs);
    }

    /** Returns a separate cursor for each segment. Call this after {@link #fetchAll}. */
    List<RecordCursor> cursors() throws IOException, TaskException {
        for (FetchedSegment segment : segments) {
            open.add(Objects.requireNonNull(segment).open());
        }
        return List.copyOf(open);
    }

    private List<FetchedSegment> mergeOnce(List<FetchedSegment> runs, int pass) throws IOException, TaskException {
        List<FetchedSegment> merged = new ArrayList<>();
        for (int from = 0; from < runs.size(); ) {
            int count = Spills.nextMerge(merged.size(), runs.size() - from);
            List<FetchedSegment> group = runs.subList(from, from + count);
            merged.add(count == 1 ? group.get(0) : mergeGroup(group, pass, merged.size()));
            from += count;
        }
        return merged;
    }

    private FetchedSegment mergeGroup(List<FetchedSegment> group, int pass, int number)
            throws IOException, TaskException {
        try (RunWriter out = RunWriter.ofSorted(newFile("merge-" + pass + "-" + number + ".run"))) {
            combiner.copy(cursor(group), out);
            out.endPartition();
            closeReaders();
            RunFile run = out.finish();
            tally.add(Counter.SPILLED_RECORDS, run.records());
            tally.add(Counter.SPILLED_BYTES, run.bytes());
            return new OnDisk(
                    -1, run.path(), run.extent(0).offset(), run.extent(0).length());
        }
    }

    private RecordCursor cursor(List<FetchedSegment> runs) throws IOException, TaskException {
        for (FetchedSegment run : runs) {
            open.add(run.open());
        }
        return MergeCursor.of(List.copyOf(open));
    }

    private void closeReaders() throws IOException {
        SegmentReader.closeAll(open);
        open.clear();
    }

    /** Closes the readers and deletes the attempt's temporary files. */
    @Override
    public void close() throws IOException {
        closeReaders();
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }
}
