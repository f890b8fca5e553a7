package dev.jangada.storage.memory;

import dev.jangada.common.Checksums;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A storage in memory, for warming up executors and for tests. The pattern {@code *} lists all files. A part is visible
 * as soon as it is committed, so there is no commit protocol. Not thread-safe.
 */
public final class InMemoryStorage implements Storage {

    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final SortedMap<String, byte[]> parts = new TreeMap<>();
    private int maxPerRead = Integer.MAX_VALUE;

    /** Adds a file with UTF-8 text. */
    public InMemoryStorage with(String name, String content) {
        return with(name, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds a file. The array is not copied. */
    public InMemoryStorage with(String name, byte[] content) {
        files.put(name, content);
        return this;
    }

    /** Limits the bytes that one read returns, to exercise the handling of short reads. */
    public InMemoryStorage readingAtMost(int bytes) {
        maxPerRead = bytes;
        return this;
    }

    /** Returns the committed parts by name. */
    public Map<String, byte[]> parts() {
        return parts;
    }

    /** Returns the committed parts in order, as ISO-8859-1 text. */
    public String output() {
        StringBuilder text = new StringBuilder();
        parts.values().forEach(part -> text.append(new String(part, StandardCharsets.ISO_8859_1)));
        return text.toString();
    }

    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        if (pattern.equals("*")) {
            return files.entrySet().stream()
                    .map(file -> listed(file.getKey(), file.getKey(), file.getValue()))
                    .toList();
        }
        byte[] content = files.get(pattern);
        if (content == null) {
            throw StorageException.permanent("no file " + displayAs);
        }
        return List.of(listed(pattern, displayAs, content));
    }

    private static InputFile listed(String path, String displayAs, byte[] content) {
        return new InputFile(path, displayAs, content.length, 0, path);
    }

    @Override
    public ReadableFile open(String path) throws StorageException {
        byte[] content = files.get(path);
        if (content == null) {
            throw StorageException.permanent("no file " + path);
        }
        return new ReadableFile() {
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
                int count = Math.min(Math.min(length, maxPerRead), content.length - (int) position);
                System.arraycopy(content, (int) position, buffer, offset, count);
                return count;
            }

            @Override
            public void close() {}
        };
    }

    /** Returns an output area whose parts appear in {@link #parts}. */
    public OutputArea area() {
        return output("out", new JobIdentity("test", "life", "job"));
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) {
        return new Area();
    }

    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) {}

    private final class Area implements OutputArea {
        private final Map<String, byte[]> writeOnceValues = new ConcurrentHashMap<>();

        @Override
        public void prepare(boolean overwrite) {}

        @Override
        public PartWriter createPart(String partName, int attempt) {
            return new Part(partName, attempt);
        }

        @Override
        public PartFiles createFiles(String partName, int attempt) {
            return new Parts(partName, attempt);
        }

        @Override
        public Optional<byte[]> readWriteOnce(String name) {
            return Optional.ofNullable(writeOnceValues.get(name));
        }

        @Override
        public byte[] createWriteOnce(String name, byte[] content) {
            return writeOnceValues.computeIfAbsent(name, absent -> content);
        }

        @Override
        public void publish(Manifest manifest) {}

        @Override
        public StoredFiles storedFiles() {
            throw new UnsupportedOperationException("only workers write checkpoints");
        }

        @Override
        public boolean abort() {
            return false;
        }
    }

    /** Files that appear under their final names when the part is committed. */
    private final class Parts implements PartFiles {
        private final String name;
        private final int attempt;
        private final SortedMap<String, ByteArrayOutputStream> files = new TreeMap<>();
        private long records;

        Parts(String name, int attempt) {
            this.name = name;
            this.attempt = attempt;
        }

        @Override
        public void append(String output, String extension, long more, byte[] bytes, int length) {
            files.computeIfAbsent(output + "/" + name + extension, absent -> new ByteArrayOutputStream())
                    .write(bytes, 0, length);
            records += more;
        }

        @Override
        public PartSummary commit() {
            files.forEach((file, content) -> parts.put(file, content.toByteArray()));
            long bytes = files.values().stream()
                    .mapToLong(ByteArrayOutputStream::size)
                    .sum();
            return new PartSummary(name + ".files", attempt, records, bytes, 0);
        }

        @Override
        public void close() {}
    }

    private final class Part implements PartWriter {
        private final String name;
        private final int attempt;
        private final ByteArrayOutputStream content = new ByteArrayOutputStream();

        Part(String name, int attempt) {
            this.name = name;
            this.attempt = attempt;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            content.write(bytes, offset, length);
        }

        @Override
        public PartSummary commit(long records) {
            byte[] bytes = content.toByteArray();
            parts.put(name, bytes);
            return new PartSummary(name, attempt, records, bytes.length, Checksums.crc32c(bytes));
        }

        @Override
        public void close() {}
    }
}
