package dev.jangada.worker.job;

import dev.jangada.common.ExternalTable;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.external.ExternalProvider;
import dev.jangada.storage.support.ForwardingStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Serves the inputs of a job that are in a database, and forwards all other paths. A listing copies the rows into the
 * job's write-once store, so all tasks and their retries read one state of the database. Thread-safe.
 */
final class ExportedRows extends ForwardingStorage {
    /** The name in the store and the length follow. */
    private static final String PREFIX = "export://";

    private static final long VERSION = 1L << Integer.SIZE;

    private final JobRuntime job;
    private final Storage others;

    ExportedRows(JobRuntime job, Storage others) {
        this.job = job;
        this.others = others;
    }

    /** Each listing has its own names, so the rows of two attempts are never mixed. */
    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        if (!ExternalTable.isInDatabase(pattern)) {
            return others.list(pattern, displayAs);
        }
        ExternalTable table = ExternalTable.parse(pattern);
        if (!job.request().hasOutput()) {
            throw StorageException.permanent("A job keeps the rows of " + table.name()
                    + " beside its output, and this one has none: let it write an output.");
        }
        OutputArea area = job.output().area();
        String listing = "export" + UUID.randomUUID().toString().replace("-", "") + "p";
        List<InputFile> files = new ArrayList<>();
        ExternalProvider.of(pattern).export(table, job.secrets()::value, piece -> {
            String name = listing + files.size();
            area.createWriteOnce(name, piece);
            String path = PREFIX + name + "/" + piece.length;
            String shown = table.name().replace("=", "%3D") + "/rows-" + files.size() + ".parquet";
            files.add(new InputFile(path, shown, piece.length, VERSION, path));
        });
        return files;
    }

    @Override
    public ReadableFile open(String path) throws StorageException {
        return path.startsWith(PREFIX)
                ? new Piece(path.substring(PREFIX.length()).split("/", -1))
                : others.open(path);
    }

    @Override
    public Optional<ReadableFile> openAhead(String path, long length) throws StorageException {
        return path.startsWith(PREFIX) ? Optional.empty() : others.openAhead(path, length);
    }

    @Override
    public Optional<String> stamp(String path, long version) throws StorageException {
        return path.startsWith(PREFIX) ? Optional.of(path) : others.stamp(path, version);
    }

    @Override
    protected Storage storageFor(String path) {
        return others;
    }

    private final class Piece implements ReadableFile {
        private final String name;
        private final int length;

        /** Guarded by this. Empty until the first read. */
        private byte[] content = {};

        Piece(String[] words) {
            this.name = words[0];
            this.length = Integer.parseInt(words[1]);
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public boolean isVersion(long version) {
            return version == VERSION;
        }

        @Override
        public synchronized int read(long position, byte[] buffer, int offset, int wanted) throws StorageException {
            if (content.length != length) {
                content = job.output()
                        .area()
                        .readWriteOnce(name)
                        .filter(bytes -> bytes.length == length)
                        .orElseThrow(() -> StorageException.permanent("The rows " + name
                                + " in the job's staging area are missing or damaged: run the job again."));
            }
            if (position >= length) {
                return -1;
            }
            int count = (int) Math.min(wanted, length - position);
            System.arraycopy(content, (int) position, buffer, offset, count);
            return count;
        }

        @Override
        public void close() {}
    }
}
