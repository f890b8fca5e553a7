package dev.jangada.engine.warm;

import dev.jangada.storage.CheckpointFiles;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import java.util.List;
import java.util.Optional;

/** A storage for the warm-up. Every path reads the same in-memory file, and all output is discarded. */
final class MemoryStorage implements Storage, OutputArea {
    private final byte[] content;

    MemoryStorage(byte[] content) {
        this.content = content;
    }

    @Override
    public List<InputFile> list(String pattern, String displayAs) {
        return List.of(new InputFile(pattern, displayAs, content.length, 0, pattern));
    }

    @Override
    public ReadableFile open(String path) {
        return new Content();
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) {
        return this;
    }

    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) {}

    @Override
    public void prepare(boolean overwrite) {}

    @Override
    public PartWriter createPart(String partName, int attempt) {
        return new DiscardingWriter(partName, attempt);
    }

    @Override
    public Optional<byte[]> readWriteOnce(String name) {
        throw new UnsupportedOperationException("jobs that warm up keep no notes");
    }

    @Override
    public byte[] createWriteOnce(String name, byte[] content) {
        throw new UnsupportedOperationException("jobs that warm up keep no notes");
    }

    @Override
    public void publish(Manifest manifest) {}

    @Override
    public CheckpointFiles checkpoints() {
        throw new UnsupportedOperationException("only workers write checkpoints");
    }

    @Override
    public boolean abort() {
        return false;
    }

    private final class Content implements ReadableFile {
        @Override
        public long length() {
            return content.length;
        }

        @Override
        public boolean isVersion(long version) {
            return true;
        }

        @Override
        public int read(long position, byte[] buffer, int offset, int length) {
            if (position >= content.length) {
                return -1;
            }
            int count = Math.min(length, content.length - (int) position);
            System.arraycopy(content, (int) position, buffer, offset, count);
            return count;
        }

        @Override
        public void close() {}
    }

    private static final class DiscardingWriter implements PartWriter {
        private final String name;
        private final int attempt;
        private long bytes;

        DiscardingWriter(String name, int attempt) {
            this.name = name;
            this.attempt = attempt;
        }

        @Override
        public void write(byte[] source, int offset, int length) {
            bytes += length;
        }

        @Override
        public PartSummary commit(long records) {
            return new PartSummary(name, attempt, records, bytes, 0);
        }

        @Override
        public void close() {}
    }
}
