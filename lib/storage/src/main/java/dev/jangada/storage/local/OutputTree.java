package dev.jangada.storage.local;

import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Visits the entries of an output directory under the names that a manifest uses for them. */
final class OutputTree {

    private OutputTree() {}

    /** Checks one entry. */
    @FunctionalInterface
    interface FileCheck {

        /**
         * Returns the problem with an entry, or empty if there is none.
         *
         * @param name the entry's name relative to the output, as in a manifest
         */
        Optional<String> objection(String name, Path entry) throws IOException;
    }

    /**
     * Checks the entries in name order and returns the first problem. Descends only into the directories of named
     * outputs. Any other directory counts as one entry.
     *
     * @param files the files that the manifest lists
     */
    static Optional<String> firstProblem(Path directory, List<PartSummary> files, FileCheck check) throws IOException {
        return firstProblem(directory, "", PartNames.outputs(files), check);
    }

    private static Optional<String> firstProblem(Path directory, String prefix, Set<String> outputs, FileCheck check)
            throws IOException {
        for (Path child : sorted(directory)) {
            StorageRetries.reportProgress();
            String name = prefix + child.getFileName();
            Optional<String> problem = outputs.contains(name) && Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)
                    ? firstProblem(child, name + "/", outputs, check)
                    : check.objection(name, child);
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }

    private static List<Path> sorted(Path directory) throws IOException {
        return LocalPaths.children(directory).stream().sorted().toList();
    }
}
