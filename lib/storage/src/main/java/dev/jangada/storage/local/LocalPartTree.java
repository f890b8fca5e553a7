package dev.jangada.storage.local;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartTree;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.fs.RegularFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An attempt's private directory, in which another program writes. On commit it lists the files in the format of a
 * manifest, as {@link LocalPartFiles} does. Owned by the attempt's thread.
 *
 * <p>The other program creates missing parent directories, so it can recreate part of the staging directory after the
 * job has ended. Such a remnant has no {@code owner} and no {@code final}, so nothing can be published from it.
 */
final class LocalPartTree implements PartTree {

    private static final String CHECKSUM = ".crc";

    private final OutputLayout layout;
    private final String partName;
    private final String listName;
    private final int attempt;
    private final Path directory;
    /** Whether the files have been committed or discarded. */
    private boolean isFinished;

    private LocalPartTree(OutputLayout layout, String partName, int attempt) {
        this.layout = layout;
        this.partName = partName;
        this.listName = PartNames.tree(partName);
        this.attempt = attempt;
        this.directory = layout.staging().files(listName, attempt);
    }

    /** Creates the attempt's directory. It must not exist yet, so that two executions of an attempt never share it. */
    static LocalPartTree create(OutputLayout layout, String partName, int attempt) throws IOException {
        LocalPartTree tree = new LocalPartTree(layout, partName, attempt);
        tree.checkRunning();
        Files.createDirectory(tree.directory);
        return tree;
    }

    @Override
    public String location() {
        return directory.toString();
    }

    @Override
    public Optional<PartSummary> commit(long records) throws StorageException {
        try {
            Map<String, BasicFileAttributes> files = walk();
            Optional<PartSummary> summary = Optional.empty();
            if (files.isEmpty()) {
                FileTrees.delete(directory);
            } else {
                summary = Optional.of(LocalPartWriter.writeList(layout, listName, attempt, sync(files, records)));
                // The list's verification marker also applies to its files, so they are compared after it exists.
                ParallelFiles.each(directory, files.entrySet(), file -> checkUnchanged(file.getKey(), file.getValue()));
            }
            checkRunning(); // A remnant lacks the files that were written before the job ended.
            isFinished = true;
            return summary;
        } catch (IOException e) {
            if (hasEnded()) {
                removeRemnant();
                throw LocalOutputArea.gone(layout, e);
            }
            throw failed(e);
        }
    }

    /** Returns the files to publish, by relative path. Does not follow symbolic links. */
    private Map<String, BasicFileAttributes> walk() throws IOException {
        Map<String, BasicFileAttributes> files = new TreeMap<>(PartNames.BY_BYTES);
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path entered, BasicFileAttributes attributes) {
                StorageRetries.reportProgress();
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                StorageRetries.reportProgress();
                String name = LocalPaths.text(directory.relativize(file));
                if (!attributes.isRegularFile()) {
                    throw refused(name, "it is a symbolic link or a special file; write only regular files");
                }
                files.put(name, attributes);
                if (files.size() > 2 * PartFiles.MOST) { // Each file may have a checksum file.
                    throw tooMany();
                }
                return FileVisitResult.CONTINUE;
            }
        });
        files.keySet().stream().map(LocalPartTree::checksumFile).toList().forEach(files::remove);
        files.remove(OutputArea.SUCCESS);
        if (files.size() > PartFiles.MOST) {
            throw tooMany();
        }
        for (String name : files.keySet()) {
            Optional<String> problem = PartNames.pathProblem(name);
            if (problem.isPresent()) {
                throw refused(name, problem.get() + "; choose another name");
            }
        }
        return files;
    }

    /** Returns the path at which Hadoop's local file system stores the checksums of a file. */
    static String checksumFile(String name) {
        return PartNames.file(PartNames.output(name), "." + name.substring(name.lastIndexOf('/') + 1) + CHECKSUM);
    }

    /** Makes the files durable, and returns their list. The largest file gets all records. */
    private Manifest sync(Map<String, BasicFileAttributes> files, long records) throws IOException {
        String largest = Collections.max(
                        files.entrySet(),
                        Comparator.comparingLong(file -> file.getValue().size()))
                .getKey();
        Map<String, PartSummary> summaries = new ConcurrentHashMap<>();
        ParallelFiles.each(directory, files.entrySet(), file -> {
            String name = file.getKey();
            long bytes = file.getValue().size();
            Path path = LocalPaths.child(directory, name);
            try (FileChannel channel = RegularFiles.open(path, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
                channel.force(true);
                int crc = PartChecksum.of(path, channel, bytes);
                summaries.put(name, new PartSummary(name, attempt, name.equals(largest) ? records : 0, bytes, crc));
            }
            StorageRetries.reportProgress();
        });
        List<PartSummary> list = new ArrayList<>();
        files.keySet().forEach(name -> list.add(Objects.requireNonNull(summaries.get(name))));
        Set<String> subdirectories = PartNames.outputs(list);
        for (String name : subdirectories) {
            DurableFiles.syncDirectory(LocalPaths.child(directory, name));
        }
        DurableFiles.syncDirectory(directory);
        return new Manifest(layout.job(), partName, list);
    }

    private void checkUnchanged(String name, BasicFileAttributes before) throws IOException {
        StorageRetries.reportProgress();
        BasicFileAttributes now = Files.readAttributes(
                LocalPaths.child(directory, name), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (now.size() != before.size() || !now.lastModifiedTime().equals(before.lastModifiedTime())) {
            throw StorageException.temporary(
                    "Cannot commit " + partName + ": " + name
                            + " is still being written; make the task close its files before it ends.",
                    null);
        }
    }

    @Override
    public void close() throws StorageException {
        try {
            if (hasEnded()) {
                removeRemnant();
            } else if (!isFinished) {
                FileTrees.delete(directory);
                isFinished = true;
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Throws if the staging directory is missing, or is only a remnant. */
    private void checkRunning() throws IOException {
        Mounts.refresh(layout.staging().owner());
        Files.readAttributes(layout.staging().owner(), BasicFileAttributes.class);
    }

    private boolean hasEnded() {
        return Files.notExists(layout.staging().owner()); // This is false if the server does not respond.
    }

    /** Deletes this attempt's files from a remnant of the staging directory, and the remnant if it is then empty. */
    private void removeRemnant() {
        StagingLayout staging = layout.staging();
        try {
            FileTrees.delete(directory);
            Files.deleteIfExists(staging.verificationMarker(listName, attempt));
            Files.deleteIfExists(staging.attempt(listName, attempt));
            Files.deleteIfExists(staging.attempts());
            Files.deleteIfExists(staging.directory());
            if (layout.isStagedOutside()) {
                Files.deleteIfExists(Objects.requireNonNull(staging.directory().getParent()));
            }
        } catch (IOException e) {
            // Another delayed attempt still has files there, and removes the remnant when it ends.
        }
    }

    private StorageException refused(String name, String reason) {
        return StorageException.permanent(
                "Cannot commit the file " + PrintableText.quoted(name) + " of " + partName + ": " + reason + ".");
    }

    private StorageException tooMany() {
        return StorageException.permanent(
                "Cannot commit " + partName + ": it has more than " + PartFiles.MOST + " files; write fewer files.");
    }

    private StorageException failed(IOException e) {
        return LocalPaths.failure(
                "Cannot process the files in " + directory,
                e,
                "check the disk, and that the task does not remove or lock its directory");
    }
}
