package dev.jangada.storage.local;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Principal;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.support.ManifestDirectory;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.table.ChangeLog;
import dev.jangada.storage.table.Inventory;
import dev.jangada.storage.table.TablePaths;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a job may overwrite a directory. The directory must be the unchanged output of one job, and the user
 * must be allowed to change it.
 */
final class OverwriteCheck {

    private OverwriteCheck() {}

    /**
     * Returns the job that published a directory, or empty if the directory is not an output or its manifest is not
     * readable.
     */
    static Optional<JobIdentity> publisher(Path directory) throws IOException {
        try {
            // Files.isRegularFile would return false on an I/O error.
            return Files.readAttributes(directory.resolve(OutputArea.MANIFEST), BasicFileAttributes.class)
                            .isOther()
                    ? Optional.empty()
                    : ManifestJson.ownerOf(directory);
        } catch (NoSuchFileException | AccessDeniedException e) {
            return Optional.empty();
        } catch (IOException e) {
            for (Path at = directory; at != null; at = at.getParent()) {
                if (Files.isRegularFile(at)) {
                    return Optional.empty(); // Linux reports a path below a regular file as a generic error.
                }
            }
            throw e;
        }
    }

    /**
     * Returns why a job's user may not change the output in a directory, as a verb phrase. Returns empty if the user
     * may, or if there is no output.
     */
    static Optional<String> refusal(Path directory, JobIdentity job) throws IOException {
        return job.principal().isRestricted()
                ? publisher(directory)
                        .flatMap(other ->
                                job.principal().refusal(other.principal().name()))
                : Optional.empty();
    }

    /** Throws if the job's output path holds an output that its user may not change. */
    static void checkOwner(OutputLayout layout) throws IOException {
        Principal user = layout.job().principal();
        Optional<JobIdentity> other = user.isRestricted() ? publisher(layout.output()) : Optional.empty();
        if (other.isPresent()) {
            user.checkMayChange(
                    "The output " + layout.displayAs(), other.get().principal().name());
        }
    }

    /**
     * Returns why a directory may not be replaced, as a clause for a message. Returns empty if it is an unchanged
     * output or an empty directory.
     *
     * @throws NoSuchFileException if the directory does not exist
     */
    static Optional<String> problem(Path directory) throws IOException {
        Optional<String> problem = problemOfOneOutput(directory);
        return problem.isPresent() && isTable(directory)
                ? Inventory.of(new LocalTable(directory)).problem()
                : problem;
    }

    /** Returns whether a directory is an output that may have partitions with manifests of their own. */
    private static boolean isTable(Path directory) throws IOException {
        return publisher(directory).isPresent()
                && LocalPaths.children(directory).stream()
                        .map(child -> child.getFileName().toString())
                        .anyMatch(name -> name.equals(ChangeLog.DIRECTORY) || TablePaths.isPartition(name));
    }

    private static Optional<String> problemOfOneOutput(Path directory) throws IOException {
        if (LocalPaths.children(directory).isEmpty()) {
            return Optional.empty();
        }
        Map<String, Long> written = new HashMap<>();
        Map<String, PartSummary> summaries = new HashMap<>();
        List<PartSummary> parts = List.of();
        try {
            Manifest manifest = ManifestJson.read(directory.resolve(OutputArea.MANIFEST));
            parts = manifest.parts();
            parts.forEach(part -> written.put(part.name(), part.bytes()));
            parts.forEach(part -> summaries.put(part.name(), part));
            written.put(OutputArea.MANIFEST, Files.size(directory.resolve(OutputArea.MANIFEST)));
            written.put(OutputArea.SUCCESS, 0L);
        } catch (NoSuchFileException e) {
            // Without a manifest, every entry is unexpected.
        } catch (StorageException e) {
            if (e.isOfOtherVersion()) {
                return Optional.of("its " + OutputArea.MANIFEST + " was written by another version of Jangada");
            }
            return Optional.of("its " + OutputArea.MANIFEST + " is damaged, or is not that of a job");
        }
        FileTime completed = completed(directory);
        return OutputTree.firstProblem(directory, parts, (name, child) -> {
            if (name.equals(OutputArea.MANIFEST) && Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                return LocalPaths.children(child).stream()
                        .filter(piece -> !ManifestDirectory.isPiece(piece))
                        .findFirst()
                        .map(other -> "it holds " + directory.relativize(other) + ", which no job wrote");
            }
            Long bytes = written.get(name);
            if (bytes == null || !Files.isRegularFile(child, LinkOption.NOFOLLOW_LINKS)) {
                return Optional.of(unexpected(name, child, !written.isEmpty()));
            }
            if (Files.size(child) != bytes || isDamaged(child, summaries.get(name), completed)) {
                return Optional.of("its " + name + " was changed after the job had written it");
            }
            return Optional.empty();
        });
    }

    /** Describes an entry that is not a file of this output. It may well be the output of another job. */
    private static String unexpected(String name, Path entry, boolean hasManifest) throws IOException {
        if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                && publisher(entry).isPresent()) {
            return "it holds " + name + ", which is the output of another job";
        }
        return "it holds " + name
                + (hasManifest ? ", which its manifest does not name" : " but no " + OutputArea.MANIFEST);
    }

    /**
     * Returns whether a part has changed without changing its length. Reads only parts that are newer than the output.
     */
    static boolean isDamaged(Path file, @Nullable PartSummary part, FileTime completed) throws IOException {
        return part != null
                && Files.getLastModifiedTime(file).compareTo(completed) > 0
                && PartChecksum.damage(file, part).isPresent();
    }

    /** Returns the time at which the output was completed. */
    static FileTime completed(Path directory) throws IOException {
        try {
            return Files.getLastModifiedTime(directory.resolve(OutputArea.SUCCESS));
        } catch (NoSuchFileException e) {
            return FileTime.fromMillis(0);
        }
    }
}
