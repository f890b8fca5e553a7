package dev.jangada.storage;

import dev.jangada.storage.TableFiles.StoredFile;
import java.util.List;

/**
 * What a change does to the files of a table. Its names are relative to the table.
 *
 * @param shortened the manifests above the replaced directories, without the parts that go
 * @param strays the parts without rows that stood for an empty table
 * @param top the manifest that makes the directory a table, unless it has one
 */
public record ChangePlan(List<Swap> swaps, List<Output> shortened, List<StoredFile> strays, List<Output> top) {

    /** A directory with a manifest. */
    public record Output(String directory, Manifest manifest) {
        /** Returns the name of a file of this output, relative to the table. */
        public String name(String file) {
            return PartNames.file(directory, file);
        }
    }

    /**
     * A directory that is replaced as a whole.
     *
     * @param old all files that are below it
     * @param added the partitions that will be at or below it; none if it is removed
     */
    public record Swap(String directory, List<StoredFile> old, List<Output> added) {}

    /** Returns the partitions that the plan adds. */
    public List<Output> added() {
        return swaps.stream().flatMap(swap -> swap.added().stream()).toList();
    }
}
