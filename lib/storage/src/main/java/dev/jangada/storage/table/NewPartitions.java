package dev.jangada.storage.table;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.OutputNames;
import dev.jangada.common.TableWrite;
import dev.jangada.storage.ChangePlan.Output;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.TableTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a job, grouped by the directories that they replace. Immutable.
 *
 * @param directories the partitions at or below each replaced directory
 */
record NewPartitions(SortedMap<String, List<Output>> directories) {

    /**
     * Groups the committed files. Those without rows are left out.
     *
     * @throws StorageException if a file is outside the partitions that the job may replace
     */
    static NewPartitions of(List<TableWrite> tables, Manifest committed, List<PartSummary> files)
            throws StorageException {
        Set<String> named = tables.stream()
                .flatMap(table -> table.partitions().stream().map(table::path))
                .collect(Collectors.toSet());
        SortedMap<String, List<Output>> directories = new TreeMap<>();
        named.stream()
                .filter(directory -> !TablePaths.isInAny(PartNames.output(directory), named))
                .forEach(directory -> directories.put(directory, new ArrayList<>()));
        Set<String> outermost = Set.copyOf(directories.keySet());
        Map<String, List<PartSummary>> partitions = files.stream()
                .filter(file -> file.records() > 0)
                .collect(Collectors.groupingBy(
                        file -> PartNames.output(file.name()), TreeMap::new, Collectors.toList()));
        for (Map.Entry<String, List<PartSummary>> partition : partitions.entrySet()) {
            String directory = partition.getKey();
            Optional<String> enclosing = TablePaths.enclosing(directory, outermost);
            if (enclosing.isEmpty() && !mayAdd(tables, directory)) {
                throw StorageException.permanent("The job has written rows to " + PrintableText.quoted(directory)
                        + ", which is not among the partitions that it replaces; name that partition too, or filter"
                        + " out its rows.");
            }
            directories
                    .computeIfAbsent(enclosing.orElse(directory), absent -> new ArrayList<>())
                    .add(output(directory, partition.getValue(), committed));
        }
        return new NewPartitions(directories);
    }

    private static boolean mayAdd(List<TableWrite> tables, String directory) {
        String name = TableTypes.tableOf(directory);
        return TablePaths.isPartition(directory)
                && (name.equals(OutputNames.REJECTS)
                        || tables.stream()
                                .anyMatch(table -> table.name().equals(name)
                                        && table.partitions().isEmpty()));
    }

    private static Output output(String directory, List<PartSummary> files, Manifest committed) {
        List<PartSummary> parts = files.stream()
                .map(file -> new PartSummary(
                        TablePaths.lastLevel(file.name()), file.attempt(), file.records(), file.bytes(), file.crc32c()))
                .toList();
        List<Manifest.Table> types = committed.tables().stream()
                .filter(table -> table.name().equals(TableTypes.tableOf(directory)))
                .map(table -> new Manifest.Table("", table.types()))
                .toList();
        return new Output(directory, new Manifest(committed.owner(), committed.definition(), parts, types));
    }

    /** Returns the partitions that get rows. */
    Stream<Output> outputs() {
        return directories.values().stream().flatMap(List::stream);
    }

    /** Returns the first partition of a table that gets rows. */
    Optional<Output> firstOf(TableWrite table) {
        return outputs()
                .filter(output -> TableTypes.tableOf(output.directory()).equals(table.name()))
                .findFirst();
    }
}
