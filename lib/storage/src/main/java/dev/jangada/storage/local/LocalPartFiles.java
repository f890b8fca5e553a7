package dev.jangada.storage.local;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes an attempt's files, one per named output, into a private directory. On commit it also writes their list, in
 * the format of a manifest. Owned by the attempt's thread.
 *
 * <p>On a remote file system such as HDFS, reopening a file takes tens of milliseconds. There, the first files stay
 * open. Further files are written to the local temporary directory and copied on commit.
 */
final class LocalPartFiles implements PartFiles {

    /** The limit on open files. When it is reached, the file that was opened first is closed. */
    static final int MAX_OPEN = 64;

    /** The file name for the unnamed output. No output has such a name. */
    private static final String UNNAMED = "_";

    private final OutputLayout layout;
    private final String partName;
    private final int attempt;
    private final Path directory;
    private final Map<String, AppendedFile> files = new HashMap<>();

    /** The final name of the file of each output. */
    private final Map<String, String> names = new HashMap<>();

    private final Deque<AppendedFile> open = new ArrayDeque<>();
    /** The files on a remote file system that stay open. */
    private final Set<AppendedFile> direct = new HashSet<>();

    private @Nullable Path spool;
    private boolean committed;

    private LocalPartFiles(OutputLayout layout, String partName, int attempt) {
        this.layout = layout;
        this.partName = partName;
        this.attempt = attempt;
        this.directory = layout.staging().files(PartNames.list(partName), attempt);
    }

    /** Creates the attempt's directory. It must not exist yet, so that two executions of an attempt never share it. */
    static LocalPartFiles create(OutputLayout layout, String partName, int attempt) throws IOException {
        LocalPartFiles files = new LocalPartFiles(layout, partName, attempt);
        Files.createDirectory(files.directory);
        return files;
    }

    /**
     * Returns the attempt's file for a named output. The file has the output's name, so a name that the file system
     * rejects fails early. The file of an output with several levels is named by a hash, because the path may be too
     * long for a name.
     */
    static Path privateFile(Path directory, String output) throws StorageException {
        return output.contains("/")
                ? directory.resolve(UNNAMED + UUID.nameUUIDFromBytes(output.getBytes(StandardCharsets.UTF_8)))
                : LocalPaths.child(directory, output.isEmpty() ? UNNAMED : output);
    }

    /** Returns the exception for two names that the file system treats as equal, such as {@code BR} and {@code br}. */
    static StorageException alike(OutputLayout layout, String name) {
        return StorageException.permanent(
                "The output " + layout.displayAs() + " cannot contain " + PrintableText.quoted(name)
                        + " and a name that its file system treats as equal, such as one that differs only in case:"
                        + " make the job"
                        + " use one name for both, or choose an output on another file system.");
    }

    @Override
    public void append(String output, String extension, long records, byte[] bytes, int length)
            throws StorageException {
        AppendedFile file = files.get(output);
        try {
            if (file == null) {
                names.put(output, PartNames.checkFile(PartNames.file(output, partName + extension)));
                file = newFile(privateFile(directory, output));
                files.put(output, file);
            }
            if (!file.isOpen() && !direct.contains(file)) {
                if (open.size() == MAX_OPEN) {
                    open.remove().close();
                }
                open.add(file);
            }
            file.append(records, bytes, length);
        } catch (FileAlreadyExistsException e) {
            throw alike(layout, output);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private AppendedFile newFile(Path place) throws IOException {
        if (place.getFileSystem() == FileSystems.getDefault()) {
            return new AppendedFile(place, place);
        }
        if (direct.size() < MAX_OPEN) {
            AppendedFile file = new AppendedFile(place, place);
            direct.add(file);
            return file;
        }
        if (spool == null) {
            spool = Files.createTempDirectory("jangada-" + layout.job().tag() + "-");
        }
        return new AppendedFile(spool.resolve(String.valueOf(files.size())), place);
    }

    @Override
    public PartSummary commit() throws StorageException {
        List<PartSummary> written = new ArrayList<>();
        try {
            sync();
            files.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey(PartNames.BY_BYTES))
                    .map(file -> file.getValue().summary(Objects.requireNonNull(names.get(file.getKey())), attempt))
                    .forEach(written::add);
        } catch (IOException e) {
            throw failed(e);
        }
        try {
            PartSummary list = LocalPartWriter.writeList(
                    layout, PartNames.list(partName), attempt, new Manifest(layout.job(), partName, written));
            // The list's verification marker also applies to its files, so they are verified after it exists.
            ParallelFiles.each(directory, files.values(), file -> file.verify(partName, attempt));
            committed = true;
            return list;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Syncs the files in parallel, because a disk syncs many small files about as fast as one. */
    private void sync() throws IOException {
        ParallelFiles.each(directory, files.values(), AppendedFile::sync);
        open.clear();
        DurableFiles.syncDirectory(directory);
    }

    @Override
    public void close() throws StorageException {
        try {
            if (spool != null) {
                FileTrees.delete(spool);
            }
            if (!committed) {
                for (AppendedFile file : open) {
                    file.close();
                }
                for (AppendedFile file : direct) {
                    file.close();
                }
                FileTrees.delete(directory);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private StorageException failed(IOException e) {
        return e instanceof NoSuchFileException && Files.notExists(directory)
                ? LocalOutputArea.gone(layout, e)
                : LocalPaths.failure(
                        "Cannot write into " + directory + (spool == null ? "" : " through " + spool),
                        e,
                        "check the space and the health of the disk");
    }
}
