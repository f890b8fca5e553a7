package dev.jangada.worker.shuffle;

import dev.jangada.common.DaemonThreads;
import dev.jangada.engine.run.Extent;
import dev.jangada.engine.run.RunIndex;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.formats.BulkInputStream;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.worker.attempt.StoredNames;
import dev.jangada.worker.shuffle.MapOutputTable.Location;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads one attempt's segments from stored outputs. Requests run ahead in other threads, to hide the latency of the
 * storage. Used by the attempt's thread.
 */
public final class StoredSegments implements Closeable {
    /** With {@link #MAX_BUFFERED_BYTES}, this bounds the read-ahead to 8 MiB. */
    static final int REQUESTS_AHEAD = 16;

    /** Of a longer segment, only the index entry is read ahead. */
    private static final int MAX_BUFFERED_BYTES = 512 << 10;

    /** The pauses double from 1 s, and add up to about a minute. */
    private static final int MAX_RETRIES = 6;

    /** The slots of a worker and {@link #REQUESTS_AHEAD} bound the number of threads. */
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(
            DaemonThreads.shared("stored-read-ahead", StoredSegments.class.getClassLoader()));

    private final Source source;
    private final int partition;
    private final int partitions;
    private final Deque<Pending> pending = new ArrayDeque<>();

    /** Opens the stored outputs of a job. Thread-safe. */
    @FunctionalInterface
    public interface Source {
        /** Returns empty if there is no such file. */
        Optional<ReadableFile> open(String name) throws StorageException;
    }

    private record Pending(Location place, Future<Optional<Segment.Streamed>> segment) {}

    StoredSegments(Source source, int partition, int partitions) {
        this.source = source;
        this.partition = partition;
        this.partitions = partitions;
    }

    /** Returns the number of outstanding requests. */
    int asked() {
        return pending.size();
    }

    /** Requests a segment without waiting for it. */
    void ask(Location place) {
        pending.add(new Pending(place, THREADS.submit(StorageRetries.onBehalf(() -> readWithRetries(place)))));
    }

    /** Waits out a storage outage, because the masters discard a stored output after three failed attempts. */
    private Optional<Segment.Streamed> readWithRetries(Location place) throws FetchException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(1L << MAX_RETRIES);
        for (int retry = 0; ; retry++) {
            try {
                return read(place, 0);
            } catch (FetchException e) {
                if (e.isGone() || retry == MAX_RETRIES || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                Duration pause = Duration.ofSeconds(1L << retry);
                StorageRetries.report(StorageRetries.Cause.FAILED, pause);
                TimeUnit.SECONDS.sleep(pause.toSeconds());
            }
        }
    }

    /** Returns the output of the oldest outstanding request. */
    Location oldest() {
        return pending.element().place();
    }

    /** Waits for the oldest outstanding request. Returns empty if that output is not stored. */
    Optional<Segment.Streamed> next() throws SegmentUnavailableException, InterruptedException {
        Pending oldest = pending.element();
        try {
            Optional<Segment.Streamed> segment = oldest.segment().get();
            pending.remove();
            return segment;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof FetchException failure) {
                throw new SegmentUnavailableException(oldest.place().attempt().getIndex(), failure);
            }
            throw new IllegalStateException("cannot read " + name(oldest.place()), e);
        }
    }

    /**
     * Returns a segment without its first {@code skipped} bytes, or empty if the output is not stored. The engine
     * verifies the bytes, as it does for any segment. The result holds no open file until it is read.
     *
     * @throws FetchException a permanent failure if the file is damaged, and a temporary one if the storage fails
     */
    Optional<Segment.Streamed> read(Location place, long skipped) throws FetchException {
        String name = name(place);
        try (ReadableFile file = open(name).orElse(null)) {
            if (file == null) {
                return Optional.empty();
            }
            List<Extent> extents = RunIndex.readCopy(file::read, name, partition, partitions);
            long from = extents.get(0).offset() + skipped;
            long length = extents.get(partitions - 1).end() - from;
            if (length < 0) {
                throw damaged(name);
            }
            InputStream content;
            if (length > MAX_BUFFERED_BYTES) {
                content = new Range(name, from, from + length);
            } else {
                byte[] bytes = new byte[(int) length];
                fill(file, name, from, bytes, 0, bytes.length);
                content = new ByteArrayInputStream(bytes);
            }
            return Optional.of(new Segment.Streamed(place.attempt().getIndex(), length, content));
        } catch (CorruptSegmentException e) {
            throw FetchException.gone(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Returns whether an output is known to be stored. */
    boolean has(Location place) {
        try (ReadableFile file = open(name(place)).orElse(null)) {
            return file != null;
        } catch (StorageException e) {
            return false;
        }
    }

    private Optional<ReadableFile> open(String name) throws StorageException {
        try {
            return source.open(name);
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return Optional.empty(); // The job has no storage for outputs, or this worker cannot use it.
        }
    }

    static String name(Location place) {
        return StoredNames.of(place.attempt(), place.holder().getWorker().getEpoch());
    }

    private static void fill(ReadableFile file, String name, long position, byte[] bytes, int offset, int length)
            throws IOException {
        for (int done = 0; done < length; ) {
            int read = file.read(position + done, bytes, offset + done, length - done);
            if (read < 0) {
                throw damaged(name);
            }
            done += read;
        }
    }

    private static FetchException damaged(String name) {
        return FetchException.gone("the stored file " + name + " is truncated or was deleted", null);
    }

    private static FetchException failure(IOException e) {
        return e instanceof FetchException known ? known : FetchException.broken(String.valueOf(e.getMessage()), e);
    }

    @Override
    public void close() {
        pending.forEach(request -> request.segment().cancel(true));
        pending.clear();
    }

    /** Streams a long segment. */
    private final class Range extends BulkInputStream {
        private final String name;
        private final long end;
        private long position;
        private @Nullable ReadableFile file;

        Range(String name, long position, long end) {
            this.name = name;
            this.position = position;
            this.end = end;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (position == end) {
                return length == 0 ? 0 : -1;
            }
            int count = (int) Math.min(Math.min(length, MAX_BUFFERED_BYTES), end - position);
            try {
                if (file == null) {
                    file = open(name).orElseThrow(() -> damaged(name));
                    file.expect(position, end);
                }
                fill(file, name, position, bytes, offset, count);
            } catch (IOException e) {
                throw failure(e);
            }
            position += count;
            return count;
        }

        @Override
        public void close() throws IOException {
            if (file != null) {
                file.close();
            }
        }
    }
}
