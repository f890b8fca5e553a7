package dev.jangada.engine.shuffle;

import dev.jangada.engine.collect.Combiner;
import dev.jangada.engine.collect.Spills;
import dev.jangada.engine.run.KeyComparator;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.run.SegmentReader;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.ProgressSink;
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
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Fetches and merges the segments of a reduce attempt. Owned by one thread.
 *
 * <p>Segments may arrive in any order. Remote segments are held in memory up to half of the memory budget, and appended
 * to one file beyond that. They are merged in map task order, in several passes if necessary. A temporary file is
 * deleted as soon as all of its content has been merged.
 */
public final class ShuffledSegments implements Closeable {

    /** A large heap has room for segments that do not fit into an array. */
    private static final int MAX_ARRAY_BYTES = 1 << 30;

    /** The memory for segments, between the attempts of a thread. New arrays would all reach the old generation. */
    private static final ThreadLocal<SoftReference<ByteBuffer>> IDLE =
            ThreadLocal.withInitial(() -> new SoftReference<>(ByteBuffer.allocate(0)));

    private final ReduceTask task;
    private final Resources resources;
    private final KeyComparator comparator;
    private final Combiner combiner;
    private final CounterTally tally;
    /** Indexed by map task. An element is null until its segment has arrived. */
    private final @Nullable FetchedSegment[] segments;

    /** The temporary files, each with the number of its segments that have not been merged. */
    private final Map<Path, Integer> files = new HashMap<>();

    private final List<SegmentReader> open = new ArrayList<>();
    private @Nullable FetchFile fetched;
    private ByteBuffer buffer = Objects.requireNonNullElse(IDLE.get().get(), ByteBuffer.allocate(0));
    private long memory;
    private long bytes;

    /** A segment that is available locally. The caller of {@link #open} closes the reader. */
    public interface FetchedSegment {
        long length();

        default boolean isEmpty() {
            return length() == 0;
        }

        SegmentReader open() throws IOException, TaskException;

        FetchedSegment slice(long from, long count);
    }

    @SuppressWarnings("ArrayRecordComponent") // Segments share a buffer and are never compared.
    private record InMemory(int mapIndex, byte[] content, int offset, long length) implements FetchedSegment {

        @Override
        public SegmentReader open() {
            return SegmentReader.inMemory(content, offset, (int) length, mapIndex);
        }

        @Override
        public FetchedSegment slice(long from, long count) {
            return new InMemory(mapIndex, content, offset + (int) from, count);
        }
    }

    /** A segment in a file. A map index of -1 marks an intermediate merge of this attempt. */
    private record OnDisk(int mapIndex, Path file, long offset, long length) implements FetchedSegment {
        @Override
        public FetchedSegment slice(long from, long count) {
            return new OnDisk(mapIndex, file, offset + from, count);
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

    /** The part of a {@link TaskEnvironment} that fetching and merging use. */
    public record Resources(
            Path workDirectory, long memoryBytes, ProgressSink progress, CancellationCheck cancellation) {}

    /** Creates an empty set of segments that are sorted by bytes. */
    public ShuffledSegments(ReduceTask task, TaskEnvironment given, Combiner combiner, CounterTally tally) {
        this(
                task,
                new Resources(given.workDirectory(), given.memoryBytes(), given.progress(), given.cancellation()),
                combiner,
                tally,
                KeyComparator.BYTES);
    }

    /** Creates an empty set of segments that are sorted by a comparator. */
    public ShuffledSegments(
            ReduceTask task, Resources resources, Combiner combiner, CounterTally tally, KeyComparator comparator) {
        IDLE.remove();
        this.task = task;
        this.resources = resources;
        this.comparator = comparator;
        this.combiner = combiner;
        this.tally = tally;
        this.segments = new FetchedSegment[task.maps()];
    }

    /** Fetches one segment from every map task. */
    public void fetchAll(SegmentSource source) throws IOException, TaskException, InterruptedException {
        for (int taken = 0; taken < task.maps(); taken++) {
            resources.cancellation().check();
            Segment segment = source.next();
            int index = segment.mapIndex() - source.firstIndex();
            if (index < 0 || index >= segments.length || segments[index] != null) {
                throw new IllegalStateException("the segment of map " + index + " was not expected (again)");
            }
            segments[index] = store(segment);
            bytes += segment.length();
            resources.progress().progress(0.5 * (taken + 1) / task.maps());
        }
        if (fetched != null) {
            fetched.flush();
            fetched.close();
        }
        tally.add(Counter.SHUFFLE_BYTES, bytes);
    }

    /** Returns the total size of the fetched segments. */
    public long bytes() {
        return bytes;
    }

    /**
     * Returns the files of the segments that are not empty, so that another process can merge them. Call this after
     * {@link #fetchAll}, with a memory budget of 0. The files exist until this object is closed.
     */
    public List<Segment.InFile> files() {
        return Arrays.stream(segments)
                .filter(segment -> !Objects.requireNonNull(segment).isEmpty())
                .map(OnDisk.class::cast)
                .map(run -> new Segment.InFile(run.mapIndex(), run.file(), run.offset(), run.length()))
                .toList();
    }

    private FetchedSegment store(Segment segment) throws IOException, TaskException {
        if (segment instanceof Segment.InFile file) {
            return new OnDisk(file.mapIndex(), file.file(), file.offset(), file.length());
        }
        Segment.Streamed streamed = (Segment.Streamed) segment;
        try (InputStream stream = streamed.stream()) {
            if (streamed.length() <= MAX_ARRAY_BYTES && memory + streamed.length() <= resources.memoryBytes() / 2) {
                return readIntoMemory(streamed, stream);
            }
            return copyToFile(streamed, stream);
        }
    }

    private InMemory readIntoMemory(Segment.Streamed segment, InputStream stream) throws SegmentUnavailableException {
        int length = Math.toIntExact(segment.length());
        if (length > buffer.remaining()) {
            long room = Math.min(MAX_ARRAY_BYTES, resources.memoryBytes() / 2 - memory);
            buffer = ByteBuffer.allocate((int) Math.max(length, Math.min(room, 2L * buffer.capacity())));
        }
        int offset = buffer.position();
        int read;
        try {
            read = stream.readNBytes(buffer.array(), offset, length);
        } catch (IOException e) {
            throw new SegmentUnavailableException(segment.mapIndex(), e);
        }
        if (read < length) {
            throw endedEarly(segment, read);
        }
        memory += read;
        return new InMemory(segment.mapIndex(), buffer.position(offset + length).array(), offset, length);
    }

    private FetchedSegment copyToFile(Segment.Streamed segment, InputStream stream) throws IOException, TaskException {
        if (fetched == null) {
            fetched = new FetchFile(resources.workDirectory());
        }
        files.merge(fetched.path(), 1, Integer::sum);
        long offset = fetched.length();
        for (long left = segment.length(); left > 0; ) {
            resources.cancellation().check();
            int read = fetched.append(left, (chunk, at, length) -> readChunk(segment, stream, chunk, at, length));
            if (read < 0) {
                throw endedEarly(segment, segment.length() - left);
            }
            left -= read;
        }
        return new OnDisk(segment.mapIndex(), fetched.path(), offset, segment.length());
    }

    private static int readChunk(Segment.Streamed segment, InputStream stream, byte[] chunk, int offset, int length)
            throws SegmentUnavailableException {
        try {
            return stream.read(chunk, offset, length);
        } catch (IOException e) {
            throw new SegmentUnavailableException(segment.mapIndex(), e);
        }
    }

    private static SegmentUnavailableException endedEarly(Segment.Streamed segment, long got) {
        return new SegmentUnavailableException(
                segment.mapIndex(),
                new EOFException("the stream ended after " + got + " of " + segment.length() + " bytes"));
    }

    /** Returns a cursor over all segments in key order. Call this once, after {@link #fetchAll}. */
    public RecordCursor merged() throws IOException, TaskException {
        List<FetchedSegment> runs = new ArrayList<>();
        for (FetchedSegment segment : segments) {
            if (segment != null && !segment.isEmpty()) {
                runs.addAll(task.width() > 1 ? slices(segment) : List.of(segment));
            }
        }
        Arrays.fill(segments, null); // Lets each pass free the memory of the segments that it merged.
        for (int pass = 0; runs.size() > Spills.MERGE_WIDTH; pass++) {
            runs = mergeOnce(runs, pass);
        }
        return cursor(runs);
    }

    /** Cuts a segment into its partitions, because each is sorted separately. */
    private List<FetchedSegment> slices(FetchedSegment segment) throws IOException, TaskException {
        List<FetchedSegment> slices = pieces(segment).stream().map(Piece::slice).toList();
        if (segment instanceof OnDisk run) {
            files.computeIfPresent(run.file(), (file, unmerged) -> unmerged + slices.size() - 1);
        }
        return slices;
    }

    /**
     * A part of a segment that can be read on its own, and is not empty. A sorted partition is one piece.
     *
     * @param header its number and size
     * @param slice its bytes
     */
    public record Piece(SegmentReader.PieceHeader header, FetchedSegment slice) {
        public RecordRange range() {
            return new RecordRange(header.bytes(), header.records(), slice::open);
        }
    }

    private static List<Piece> pieces(FetchedSegment segment) throws IOException, TaskException {
        List<Piece> pieces = new ArrayList<>();
        try (SegmentReader reader = segment.open()) {
            for (long from = 0; from < segment.length(); ) {
                SegmentReader.PieceHeader header = reader.skipPiece();
                pieces.add(new Piece(header, segment.slice(from, header.length())));
                from += header.length();
            }
        }
        return pieces;
    }

    /** Returns the pieces of each segment, in the order of the map tasks. Call this after {@link #fetchAll}. */
    public List<List<Piece>> pieces() throws IOException, TaskException {
        List<List<Piece>> all = new ArrayList<>();
        for (FetchedSegment segment : segments) {
            resources.cancellation().check();
            all.add(Objects.requireNonNull(segment).isEmpty() ? List.of() : pieces(segment));
        }
        return all;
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
        Path file = resources.workDirectory().resolve("merge-" + pass + "-" + number + ".run");
        try (RunWriter out = RunWriter.ofSorted(file, 1)) {
            combiner.copy(cursor(group), out);
            closeReaders();
            FetchedSegment run = finish(out);
            release(group);
            tally.add(Counter.SPILLED_RECORDS, out.records());
            return run;
        }
    }

    /** Keeps a tiny run in memory. It counts as spilled anyway, so that counters do not depend on where a task runs. */
    private FetchedSegment finish(RunWriter out) throws IOException {
        byte[] tiny = out.finishInMemory(resources.memoryBytes() / 2 - memory).orElse(null);
        if (tiny != null) {
            memory += tiny.length;
            tally.add(Counter.SPILLED_BYTES, tiny.length);
            return new InMemory(-1, tiny, 0, tiny.length);
        }
        out.endPartition();
        RunFile run = out.finish();
        files.put(run.path(), 1);
        tally.add(Counter.SPILLED_BYTES, run.extent(0).length());
        return new OnDisk(-1, run.path(), run.extent(0).offset(), run.extent(0).length());
    }

    /** Deletes the temporary files that hold only merged segments. Files that are read in place are not temporary. */
    private void release(List<FetchedSegment> merged) throws IOException {
        for (FetchedSegment segment : merged) {
            if (segment instanceof OnDisk run
                    && files.containsKey(run.file())
                    && files.merge(run.file(), -1, Integer::sum) == 0) {
                Files.delete(run.file());
                files.remove(run.file());
            }
        }
    }

    private RecordCursor cursor(List<FetchedSegment> runs) throws IOException, TaskException {
        for (FetchedSegment run : runs) {
            open.add(run.open());
        }
        return comparator.merge(List.copyOf(open));
    }

    private void closeReaders() throws IOException {
        SegmentReader.closeAll(open);
        open.clear();
    }

    /** Closes the readers and deletes the attempt's temporary files. */
    @Override
    public void close() throws IOException {
        closeReaders();
        IDLE.set(new SoftReference<>(buffer.clear()));
        buffer = ByteBuffer.allocate(0);
        if (fetched != null) {
            fetched.close();
        }
        for (Path file : files.keySet()) {
            Files.deleteIfExists(file);
        }
    }
}
