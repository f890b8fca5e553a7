package dev.jangada.storage.upload;

import dev.jangada.common.Checksums;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.local.LocalReadableFile;
import dev.jangada.storage.support.ForwardingStorage;
import dev.jangada.storage.upload.InputUpload.Entry;
import dev.jangada.storage.upload.InputUpload.Input;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Serves the inputs that were submitted with a job as an {@link InputUpload}, and forwards all other paths to another
 * storage. Thread-safe.
 */
public final class UploadedFiles extends ForwardingStorage {
    /** Artifacts are content-addressed, so an uploaded file has only one version. */
    private static final long VERSION = 1L << Integer.SIZE;

    private final Artifacts artifacts;
    private final Storage others;
    private final Map<String, String> stamps = new ConcurrentHashMap<>();

    /** Guarded by this. */
    private @Nullable Index index;

    /** Locates the two artifacts of an upload. */
    @FunctionalInterface
    public interface Artifacts {
        /** Returns the content file and the index file, and fetches them first if necessary. */
        List<Path> paths() throws IOException;
    }

    private record Index(Path content, Map<Input, List<Entry>> inputs, Map<String, Entry> files) {}

    /** Creates the storage. The artifacts are not read until an uploaded path is used. */
    public UploadedFiles(Artifacts artifacts, Storage others) {
        this.artifacts = artifacts;
        this.others = others;
    }

    /** Returns whether a path names an uploaded input or file. */
    public static boolean isUploaded(String path) {
        return path.startsWith(InputUpload.PREFIX);
    }

    private synchronized Index index() throws StorageException {
        if (index == null) {
            try {
                index = load(artifacts.paths());
            } catch (StorageException e) {
                throw e;
            } catch (IOException e) {
                throw StorageException.temporary("Cannot read the inputs that were uploaded with the job: " + e, e);
            }
        }
        return index;
    }

    private static Index load(List<Path> paths) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(paths.get(1)))) {
            Map<Input, List<Entry>> inputs = InputUpload.readIndex(in);
            Map<String, Entry> files = new HashMap<>();
            inputs.values().forEach(entries -> entries.forEach(entry -> files.put(entry.path(), entry)));
            return new Index(paths.get(0), inputs, files);
        }
    }

    private static StorageException unknown(String path) {
        return StorageException.permanent(path + " was not uploaded with the job: name the input by its plain path.");
    }

    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        if (!isUploaded(pattern)) {
            return others.list(pattern, displayAs);
        }
        List<Entry> entries = index().inputs.get(new Input(pattern, displayAs));
        if (entries == null) {
            throw unknown(pattern);
        } else if (!entries.stream().map(Entry::path).allMatch(UploadedFiles::isUploaded)) {
            throw unknown(pattern); // A client writes the index, so it must not lead to the worker's own files.
        }
        return entries.stream()
                .map(entry -> new InputFile(
                                entry.path(),
                                entry.displayName(),
                                entry.length(),
                                VERSION,
                                InputUpload.PREFIX + entry.number())
                        .withTypes(entry.types()))
                .toList();
    }

    @Override
    public ReadableFile open(String path) throws StorageException {
        if (!isUploaded(path)) {
            return others.open(path);
        }
        Index loaded = index();
        Entry entry = loaded.files.get(path);
        if (entry == null) {
            throw unknown(path);
        }
        return new Slice(LocalReadableFile.open(loaded.content), entry.offset(), entry.length());
    }

    @Override
    public Optional<ReadableFile> openAhead(String path, long length) throws StorageException {
        return isUploaded(path) ? Optional.empty() : others.openAhead(path, length);
    }

    /** All uploaded files have the same version, so their stamps are hashes of their contents. */
    @Override
    public Optional<String> stamp(String path, long version) throws StorageException {
        if (!isUploaded(path)) {
            return others.stamp(path, version);
        } else if (!stamps.containsKey(path)) {
            MessageDigest hash = Checksums.sha256();
            byte[] buffer = new byte[64 << 10];
            try (ReadableFile file = open(path)) {
                for (long at = 0; at < file.length(); at += buffer.length) {
                    hash.update(buffer, 0, file.readFully(at, buffer, 0, buffer.length));
                }
            }
            stamps.put(path, HexFormat.of().formatHex(hash.digest()));
        }
        return Optional.ofNullable(stamps.get(path));
    }

    @Override
    protected Storage storageFor(String path) {
        return others;
    }

    private static final class Slice implements ReadableFile {
        private final ReadableFile whole;
        private final long start;
        private final long length;

        Slice(ReadableFile whole, long start, long length) {
            this.whole = whole;
            this.start = start;
            this.length = length;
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
        public int read(long position, byte[] buffer, int offset, int wanted) throws StorageException {
            if (wanted > 0 && position >= length) {
                return -1;
            }
            return whole.read(start + position, buffer, offset, (int) Math.min(wanted, Math.max(0, length - position)));
        }

        @Override
        public void close() throws StorageException {
            whole.close();
        }
    }
}
