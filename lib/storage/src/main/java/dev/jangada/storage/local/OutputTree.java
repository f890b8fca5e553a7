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

/** Looks through the directory of an output, by the names that files have in a manifest. */
final class OutputTree {

    private OutputTree() {}

    /** Judges one entry. */
    @FunctionalInterface
    interface FileCheck {

        /**
         * What is wrong with an entry; empty if nothing is.
         *
         * @param name what a manifest calls it, or would
         */
        Optional<String> objection(String name, Path entry) throws IOException;
    }

    /**
     * The first objection to an entry of a directory, in the order of their names; instead of the outputs in it, theirs count.
     * Whatever else lies there is one entry, whatever it holds.
     *
     * @param files those that should be there
     */
    static Optional<String> firstProblem(Path directory, List<PartSummary> files, FileCheck check) throws IOException {
        Set<String> outputs = PartNames.outputs(files);
        for (Path child : sorted(directory)) {
            String name = child.getFileName().toString();
            boolean isOutput = outputs.contains(name) && Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS);
            for (Path entry : isOutput ? sorted(child) : List.of(child)) {
                StorageRetries.reportProgress();
                Optional<String> problem = check.objection(isOutput ? name + "/" + entry.getFileName() : name, entry);
                if (problem.isPresent()) {
                    return problem;
                }
            }
        }
        return Optional.empty();
    }

    private static List<Path> sorted(Path directory) throws IOException {
        return LocalPaths.children(directory).stream().sorted().toList();
    }
}
