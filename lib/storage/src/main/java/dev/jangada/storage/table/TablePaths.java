package dev.jangada.storage.table;

import dev.jangada.common.Platform;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.support.TableTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the structure of a table from the names of its directories. */
public final class TablePaths {
    private TablePaths() {}

    /** Returns whether the last level of a path has the form {@code key=value}. */
    public static boolean isPartition(String directory) {
        return directory.indexOf('=', directory.lastIndexOf('/') + 1) > directory.lastIndexOf('/') + 1;
    }

    /** Returns the last level of a path. */
    public static String lastLevel(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns the directories above a relative path, the nearest first. The last is an empty string. */
    public static List<String> above(String path) {
        List<String> directories = new ArrayList<>();
        for (String at = path; !at.isEmpty(); at = PartNames.output(at)) {
            directories.add(PartNames.output(at));
        }
        return directories;
    }

    /** Returns the directory of a set that a relative path is, or is inside. */
    static Optional<String> enclosing(String path, Set<String> directories) {
        return Stream.concat(Stream.of(path), above(path).stream())
                .filter(directories::contains)
                .findFirst();
    }

    static boolean isInAny(String path, Set<String> directories) {
        return enclosing(path, directories).isPresent();
    }

    /** Returns the rest of a path below a directory. */
    static String below(String directory, String path) {
        return directory.isEmpty() ? path : path.substring(Math.min(path.length(), directory.length() + 1));
    }

    /** Returns the key of each level of a relative path. A level without one gives an empty string. */
    static List<String> keys(String directory) {
        return directory.isEmpty()
                ? List.of()
                : Stream.of(directory.split("/"))
                        .map(level -> level.substring(0, Math.max(0, level.indexOf('='))))
                        .toList();
    }

    /**
     * Returns the directories that may have the log for the innermost {@code key=value} level of an absolute path. The
     * second is there because the table may be a named output. Returns none if the path has no such level.
     */
    static List<String> roots(String path) {
        String directory = Platform.withSlashes(path);
        while (directory.contains("/") && !isPartition(directory)) {
            directory = PartNames.output(directory);
        }
        String table = TableTypes.tableOf(directory);
        return Stream.of(table, PartNames.output(table))
                .filter(root -> root.matches("(?s).*[^/]/[^/].*|/[^/].*") && !GlobPattern.isGlob(lastLevel(root)))
                .toList();
    }
}
