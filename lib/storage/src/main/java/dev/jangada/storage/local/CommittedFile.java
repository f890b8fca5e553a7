package dev.jangada.storage.local;

import dev.jangada.common.Checksums;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.RegularFiles;
import dev.jangada.storage.support.DistinctFiles;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A file that will be published, and the location in which its attempt wrote it.
 *
 * @param part the file's entry in the manifest
 * @param list the name of the part that lists the file, if the file is one of several
 */
record CommittedFile(PartSummary part, Optional<String> list) {

    /**
     * Returns the files of the committed parts: top-level files first, then the files of each named output. Adds them
     * to {@code distinct}, and omits the copies that it does not keep.
     */
    static List<CommittedFile> of(OutputLayout layout, Manifest committed, DistinctFiles distinct) throws IOException {
        List<CommittedFile> files = new ArrayList<>();
        for (PartSummary part : committed.parts()) {
            if (PartNames.isList(part.name())) {
                addListed(files, layout, part, distinct);
                checkCount(files, layout);
            } else if (distinct.add(part.name(), part)) {
                files.add(new CommittedFile(part, Optional.empty()));
            }
        }
        files.sort(Comparator.comparing(CommittedFile::part, PartSummary.BY_OUTPUT));
        return files;
    }

    private static void checkCount(List<CommittedFile> files, OutputLayout layout) throws StorageException {
        if (files.size() > PartFiles.MOST) {
            throw StorageException.permanent("Cannot publish the output " + layout.displayAs() + ": it has more than "
                    + PartFiles.MOST
                    + " files, one for each name in each part; use fewer names, or group the records by output name, so"
                    + " that each name is in one part.");
        }
    }

    private static void addListed(
            List<CommittedFile> files, OutputLayout layout, PartSummary part, DistinctFiles distinct)
            throws IOException {
        for (PartSummary file : listed(layout, part).parts()) {
            PartSummary mine =
                    new PartSummary(file.name(), part.attempt(), file.records(), file.bytes(), file.crc32c());
            if (distinct.add(part.name(), mine)) {
                files.add(new CommittedFile(mine, Optional.of(part.name())));
            }
        }
    }

    /** Returns the path at which the attempt wrote the file. */
    Path staged(StagingLayout staging) throws StorageException {
        if (list.isEmpty()) {
            return staging.attempt(part.name(), part.attempt());
        }
        Path directory = staging.files(list.get(), part.attempt());
        return PartNames.isTree(list.get())
                ? LocalPaths.child(directory, part.name())
                : LocalPartFiles.privateFile(directory, PartNames.output(part.name()));
    }

    /**
     * Returns whether the file's attempt verified it, and nothing has written to it since. Reads only metadata.
     *
     * @param now the file's current attributes
     */
    boolean isStillVerified(StagingLayout staging, BasicFileAttributes now) throws IOException {
        try {
            FileTime verified =
                    Files.getLastModifiedTime(staging.verificationMarker(list.orElse(part.name()), part.attempt()));
            return now.isRegularFile()
                    && now.size() == part.bytes()
                    && now.lastModifiedTime().compareTo(verified) <= 0;
        } catch (NoSuchFileException e) {
            return false; // Without the marker, the file must be read and verified.
        }
    }

    private static Manifest listed(OutputLayout layout, PartSummary part) throws IOException {
        Path file = layout.staging().attempt(part.name(), part.attempt());
        byte[] bytes;
        try {
            bytes = RegularFiles.read(file);
        } catch (NoSuchFileException e) {
            throw Files.isDirectory(layout.staging().attempts()) ? lost(layout, part, e) : e;
        }
        if (Checksums.crc32c(bytes) != part.crc32c()) {
            throw StorageException.permanent("Cannot publish the output " + layout.displayAs() + ": " + file
                    + " of attempt " + part.attempt() + " is damaged; check the disk, and run the job again.");
        }
        return ManifestJson.decode(bytes, file.toString());
    }

    /** Returns the exception for a committed file that the publisher cannot find. */
    static StorageException lost(OutputLayout layout, PartSummary part, IOException e) {
        return StorageException.permanent(
                "Cannot publish the output " + layout.displayAs() + ": the file of " + part.name() + ", attempt "
                        + part.attempt() + ", is lost from " + layout.staging().attempts()
                        + "; find out what removed it, and run the job again.",
                e);
    }
}
