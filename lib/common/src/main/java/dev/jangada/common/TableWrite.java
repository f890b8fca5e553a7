package dev.jangada.common;

import java.util.List;

/**
 * A table of which a job replaces some partitions.
 *
 * @param name the named output that holds the table, or an empty string for the output directory itself
 * @param partitions the directories to replace, such as {@code day=2026-03-03}; empty for those that get rows
 */
public record TableWrite(String name, List<String> partitions) {
    /** Names the way to change a table that exists. */
    public static final String ADVICE = "To add or replace only some partitions of a table, write it with"
            + " replacePartitions() in Java, replace_partitions=True in Python, or --replace-partitions in SQL";

    /** Copies the list. */
    public TableWrite {
        partitions = List.copyOf(partitions);
    }

    /** Returns the path of a directory of this table, relative to the output. */
    public String path(String directory) {
        return name.isEmpty() ? directory : name + "/" + directory;
    }
}
