package dev.jangada.worker.task;

import dev.jangada.engine.run.Extent;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.CheckpointFiles;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.worker.attempt.CheckpointPart;
import dev.jangada.worker.shuffle.FetchException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Writes and reads one checkpoint file, which holds an index and the segments of a run file.
 * {@code docs/internals/formats/checkpoint.md} describes the format.
 *
 * @param files the job's checkpoint files
 * @param job the job
 * @param part the part that the file holds
 */
record CheckpointFile(CheckpointFiles files, JobIdentity job, CheckpointPart part) {

    private static final String MAGIC = "JGDCKP1\n";
    private static final int ENTRY_BYTES = 24;
    private static final int CHUNK_BYTES = 256 << 10;

    /**
     * Copies a run file and verifies it while copying, so that a corrupt checkpoint never replaces a good one.
     *
     * @throws CorruptSegmentException if the run file is corrupt; no file is created then
     */
    void write(RunFile run, CancellationCheck cancellation) throws IOException, TaskException {
        try (FileChannel in = FileChannel.open(run.path());
                CheckpointFiles.Writer out = files.create(part.file())) {
            byte[] index = index(run);
            out.write(index, 0, index.length);
            ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
            for (Extent extent : run.extents()) {
                CRC32C crc = new CRC32C();
                for (long done = 0; done < extent.length(); done += chunk.position()) {
                    cancellation.check();
                    chunk.clear().limit((int) Math.min(CHUNK_BYTES, extent.length() - done));
                    if (in.read(chunk, extent.offset() + done) < 0) {
                        throw new CorruptSegmentException(-1, part.file(), "it ends too early");
                    }
                    crc.update(chunk.array(), 0, chunk.position());
                    out.write(chunk.array(), 0, chunk.position());
                }
                if ((int) crc.getValue() != extent.crc32c()) {
                    throw new CorruptSegmentException(-1, part.file(), "the checksum of a partition is wrong");
                }
            }
            out.commit();
        }
    }

    private byte[] index(RunFile run) {
        ByteBuffer index =
                ByteBuffer.allocate(entryAt(run.partitions())).put(MAGIC.getBytes(StandardCharsets.US_ASCII));
        long offset = index.capacity();
        for (int partition = 0; partition < run.partitions(); partition++) {
            Extent extent = run.extent(partition);
            index.put(entry(partition, offset, extent.length(), extent.crc32c()));
            offset += extent.length();
        }
        return index.array();
    }

    private static int entryAt(int partition) {
        return MAGIC.length() + ENTRY_BYTES * partition;
    }

    /**
     * Encodes an index entry. Its checksum also covers the format, job, part and partition, so a misplaced file is
     * detected.
     */
    private byte[] entry(int partition, long offset, long length, int crc32c) {
        ByteBuffer entry =
                ByteBuffer.allocate(ENTRY_BYTES).putLong(offset).putLong(length).putInt(crc32c);
        CRC32C crc = new CRC32C();
        crc.update((MAGIC + job.tag() + "/" + part.file() + "/" + partition).getBytes(StandardCharsets.UTF_8));
        crc.update(entry.array(), 0, entry.position());
        return entry.putInt((int) crc.getValue()).array();
    }

    /**
     * Opens the segment of a partition. If the checksum does not match, the stream throws instead of returning the last
     * byte.
     *
     * @throws FetchException a permanent failure if the file is missing or corrupt, and a temporary one if the storage
     *     fails
     */
    Segment.Streamed read(int partition) throws FetchException {
        try {
            ReadableFile file = files.open(part.file()).orElseThrow(() -> damaged("is not there"));
            try {
                return read(file, partition);
            } catch (IOException e) {
                file.close();
                throw e;
            }
        } catch (StorageException e) {
            throw unreachable(e);
        }
    }

    private Segment.Streamed read(ReadableFile file, int partition) throws FetchException, StorageException {
        byte[] found = new byte[ENTRY_BYTES];
        fill(file, entryAt(partition), found, 0, ENTRY_BYTES);
        ByteBuffer entry = ByteBuffer.wrap(found);
        long offset = entry.getLong();
        long length = entry.getLong();
        int crc32c = entry.getInt();
        if (!Arrays.equals(found, entry(partition, offset, length, crc32c))) {
            throw damaged("has a damaged index, or is another file");
        }
        file.expect(offset, offset + length);
        return new Segment.Streamed(part.part(), length, new VerifyingStream(file, offset, offset + length, crc32c));
    }

    private void fill(ReadableFile file, long position, byte[] bytes, int offset, int length) throws FetchException {
        try {
            for (int done = 0; done < length; ) {
                int read = file.read(position + done, bytes, offset + done, length - done);
                if (read < 0) {
                    throw damaged("ends too early");
                }
                done += read;
            }
        } catch (StorageException e) {
            throw unreachable(e);
        }
    }

    private FetchException damaged(String how) {
        return FetchException.gone("the checkpoint file " + part.file() + " " + how, null);
    }

    private static FetchException unreachable(StorageException e) {
        return FetchException.broken(String.valueOf(e.getMessage()), e);
    }

    /** Reads a segment and verifies its checksum at the end. Owned by one thread. */
    private final class VerifyingStream extends InputStream {
        private final ReadableFile file;
        private final long end;
        private final int expected;
        private final CRC32C crc = new CRC32C();
        private long position;

        VerifyingStream(ReadableFile file, long position, long end, int expected) {
            this.file = file;
            this.position = position;
            this.end = end;
            this.expected = expected;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (position == end) {
                return length == 0 ? 0 : -1;
            }
            int count = (int) Math.min(Math.min(length, CHUNK_BYTES), end - position);
            fill(file, position, bytes, offset, count);
            crc.update(bytes, offset, count);
            position += count;
            if (position == end && (int) crc.getValue() != expected) {
                throw damaged("has a wrong checksum");
            }
            return count;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
