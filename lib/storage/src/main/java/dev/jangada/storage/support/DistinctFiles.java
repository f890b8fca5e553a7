package dev.jangada.storage.support;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.OutputNames;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Collects the files of a job's committed parts, and detects paths that several parts use. Owned by one thread. */
public final class DistinctFiles {

    /** The end of the path of an output that is a partition of a larger table. */
    private static final Pattern PARTITION = Pattern.compile("[^/]=[^/]*/*$");

    private record Entry(String part, PartSummary file) {

        /** The records of a tree are not counted for each file. */
        boolean isEmptyTable() {
            return file.records() == 0 && PartNames.isTable(file.name()) && !PartNames.isTree(part);
        }
    }

    private final String displayAs;
    private final Map<String, Entry> files = new LinkedHashMap<>();
    /** The first part that has a file below each directory. */
    private final Map<String, String> directories = new HashMap<>();

    /** Creates an empty collection for the output with the given path. */
    public DistinctFiles(String displayAs) {
        this.displayAs = displayAs;
    }

    /**
     * Adds a file of a part. Every publisher must add the files in the same order, so that all keep the same copy.
     *
     * @return false if an earlier part has an equal file, which then also counts the records of this one
     * @throws StorageException a permanent one, if an earlier part uses the path for something else
     */
    public boolean add(String part, PartSummary file) throws StorageException {
        String name = file.name();
        Entry same = files.get(name);
        if (same != null) {
            PartSummary kept = same.file();
            if (kept.bytes() != file.bytes() || kept.crc32c() != file.crc32c()) {
                throw conflict(name, "has different content in " + same.part() + " and in " + part);
            }
            long records = kept.records() + file.records();
            files.put(
                    name,
                    new Entry(
                            same.part(), new PartSummary(name, kept.attempt(), records, kept.bytes(), kept.crc32c())));
            return false;
        }
        String other = directories.get(name);
        if (other != null) {
            throw conflict(name, "is a file in " + part + " and a directory in " + other);
        }
        for (String above = PartNames.output(name); !above.isEmpty(); above = PartNames.output(above)) {
            Entry blocking = files.get(above);
            if (blocking != null) {
                throw conflict(above, "is a file in " + blocking.part() + " and a directory in " + part);
            }
            directories.putIfAbsent(above, part);
        }
        files.put(name, new Entry(part, file));
        return true;
    }

    /**
     * Returns the manifest to publish, which lists the files in place of the committed parts. It omits the files of a
     * table that have no rows, because other programs infer the column types from the first file. An empty table keeps
     * one file, if that is of any use.
     */
    public Manifest manifest(Manifest committed) {
        Set<String> filled = new HashSet<>();
        for (Entry entry : files.values()) {
            String path = entry.file().name();
            // Rejected records are not rows of the table above them.
            while (!entry.isEmptyTable() && !path.isEmpty() && !path.equals(OutputNames.REJECTS)) {
                path = PartNames.output(path);
                filled.add(path);
            }
        }
        return new Manifest(
                committed.owner(),
                committed.definition(),
                files.values().stream()
                        .filter(entry -> !entry.isEmptyTable()
                                || (isUseful(entry.file())
                                        && filled.add(
                                                PartNames.output(entry.file().name()))))
                        .map(Entry::file)
                        .sorted(PartSummary.BY_OUTPUT)
                        .toList(),
                committed.tables());
    }

    /**
     * A file without bytes has no columns, so other programs refuse a table that includes it. As text, it still makes a
     * named output exist. As the only file of a JSON table, it gives DuckDB something to read.
     */
    private boolean isUseful(PartSummary file) {
        if (file.bytes() > 0) {
            return true;
        }
        boolean isNamed = !PartNames.output(file.name()).isEmpty();
        return file.name().endsWith(".json")
                ? isNamed || !PARTITION.matcher(displayAs).find()
                : isNamed && file.name().endsWith(".csv");
    }

    private StorageException conflict(String name, String problem) {
        return StorageException.permanent("Cannot publish the output " + displayAs + ": " + PrintableText.ofLine(name)
                + " " + problem + "; make each task write files with different names.");
    }
}
