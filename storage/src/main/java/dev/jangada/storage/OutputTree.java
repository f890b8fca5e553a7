package dev.jangada.storage;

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
    interface Judge {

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
    static Optional<String> objection(Path directory, List<PartSummary> files, Judge judge) throws IOException {
        Set<String> outputs = PartNames.outputs(files);
        for (Path child : sorted(directory)) {
            String name = child.getFileName().toString();
            boolean isOutput = outputs.contains(name) && Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS);
            for (Path entry : isOutput ? sorted(child) : List.of(child)) {
                StorageRetries.reportProgress();
                Optional<String> objection = judge.objection(isOutput ? name + "/" + entry.getFileName() : name, entry);
                if (objection.isPresent()) {
                    return objection;
                }
            }
        }
        return Optional.empty();
    }

    private static List<Path> sorted(Path directory) throws IOException {
        return LocalPaths.children(directory).stream().sorted().toList();
    }
}
