package dev.jangada.client.internal.shipping;

import com.google.protobuf.ByteString;
import dev.jangada.protocol.v1.DataFileRange;
import dev.jangada.protocol.v1.QueryStorageRequest;
import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.protocol.v1.StorageAnswer;
import dev.jangada.protocol.v1.StorageQuery;
import dev.jangada.storage.HostName;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Reads the files of named data sets through the leader and a worker, for a client without access to the storage. The
 * files are immutable, so any worker can continue a read that another one started. Read-only and thread-safe.
 */
final class ClusterStorage implements Storage, MetadataStore {
    /** The maximum number of bytes that a worker returns per request. */
    private static final int CHUNK_BYTES = 256 << 10;

    private static final int MAX_VERSION_BYTES = 256 << 20;

    /** Waits 12 s for workers that are looking for a new leader, and about two minutes for slow ones. */
    static final int MAX_TRIES = 60;

    private static final int MAX_OPEN_QUERIES = 4;

    private final Function<QueryStorageRequest, QueryStorageResponse> leader;
    private final List<String> workers;
    private final String resultSecret;
    private final AtomicInteger current = new AtomicInteger();
    private final Semaphore open = new Semaphore(MAX_OPEN_QUERIES);

    /**
     * Creates the storage.
     *
     * @param workers the ids of at least one worker; all of them must see the same warehouse
     * @param resultSecret the secret of the returned result to read, or an empty string for data sets
     */
    ClusterStorage(
            Function<QueryStorageRequest, QueryStorageResponse> leader, List<String> workers, String resultSecret) {
        this.leader = leader;
        this.workers = workers;
        this.resultSecret = resultSecret;
    }

    private StorageAnswer ask(StorageQuery.Builder query, String path) throws StorageException {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            int turn = current.get();
            QueryStorageResponse response = call(query, workers.get(Math.floorMod(turn, workers.size())));
            if (response.getAnswersCount() > 0) {
                StorageAnswer answer = response.getAnswers(0);
                if (!answer.getError().isEmpty()) {
                    throw StorageException.permanent("Cannot read " + path + " through "
                            + HostName.ofWorker(answer.getWorker(), answer.getHostId()) + ": " + answer.getError());
                }
                return answer;
            }
            current.compareAndSet(turn, turn + 1);
            PathComparison.pause();
        }
        throw StorageException.temporary(
                "Cannot read " + path + " through the cluster: no worker answers in time; see jangada status.", null);
    }

    private QueryStorageResponse call(StorageQuery.Builder query, String worker) {
        open.acquireUninterruptibly();
        try {
            return leader.apply(QueryStorageRequest.newBuilder()
                    .setQuery(query)
                    .addWorkers(worker)
                    .build());
        } finally {
            open.release();
        }
    }

    private Optional<ByteString> range(String path, long offset, int length) throws StorageException {
        DataFileRange.Builder range = DataFileRange.newBuilder()
                .setPath(path)
                .setOffset(offset)
                .setLength(length)
                .setResultSecret(resultSecret);
        StorageAnswer answer = ask(StorageQuery.newBuilder().setRead(range), path);
        return answer.hasContent() ? Optional.of(answer.getContent()) : Optional.empty();
    }

    @Override
    public Optional<byte[]> read(String path) throws StorageException {
        ByteString all = ByteString.EMPTY;
        while (all.size() < MAX_VERSION_BYTES) {
            Optional<ByteString> chunk = range(path, all.size(), CHUNK_BYTES);
            if (chunk.isEmpty()) {
                return Optional.empty();
            }
            all = all.concat(chunk.get());
            if (chunk.get().size() < CHUNK_BYTES) {
                return Optional.of(all.toByteArray());
            }
        }
        throw StorageException.permanent(
                path + " is too large to be a version file of a data set: restore it from a backup.");
    }

    @Override
    public List<String> names(String directory) throws StorageException {
        return ask(StorageQuery.newBuilder().setList(directory), directory).getNamesList();
    }

    @Override
    public ReadableFile open(String path) {
        return new Table(path);
    }

    @Override
    public MetadataStore metadata(String location) {
        return this;
    }

    @Override
    public void create(String path, byte[] content) throws StorageException {
        throw unsupported(path);
    }

    @Override
    public Optional<Instant> created(String path) throws StorageException {
        throw unsupported(path);
    }

    @Override
    public void delete(String path) throws StorageException {
        throw unsupported(path);
    }

    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        throw unsupported(pattern);
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) throws StorageException {
        throw unsupported(outputPath);
    }

    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) throws StorageException {
        throw unsupported(output);
    }

    private static StorageException unsupported(String path) {
        return StorageException.permanent("This host can only read the objects at " + path
                + ": run the command on a host with access to the storage.");
    }

    /**
     * Reads a table file, in whole chunks once the reader has announced a scan. The chunk is guarded by this object's
     * lock.
     */
    private final class Table implements ReadableFile {
        private final String path;
        private ByteString chunk = ByteString.EMPTY;
        private long chunkStart;
        private long expectedEnd;

        Table(String path) {
            this.path = path;
        }

        @Override
        public synchronized void expect(long from, long to) {
            expectedEnd = to;
        }

        @Override
        public synchronized int read(long position, byte[] buffer, int offset, int length) throws StorageException {
            if (length == 0) {
                return 0;
            }
            if (position < chunkStart || position >= chunkStart + chunk.size()) {
                int wanted = (int) Math.min(CHUNK_BYTES, Math.max(length, expectedEnd - position));
                chunk = range(path, position, wanted)
                        .orElseThrow(() -> StorageException.permanent(
                                path + " does not exist: the data set was removed, or is damaged."));
                chunkStart = position;
            }
            int from = (int) (position - chunkStart);
            int count = Math.min(length, chunk.size() - from);
            chunk.substring(from, from + count).copyTo(buffer, offset);
            return count == 0 ? -1 : count;
        }

        @Override
        public long length() throws StorageException {
            throw unsupported(path); // Callers take the length from the data set's version file.
        }

        @Override
        public boolean isVersion(long version) throws StorageException {
            throw unsupported(path);
        }

        @Override
        public void close() {
            // Workers keep no file open between reads.
        }
    }
}
