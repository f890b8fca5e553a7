package dev.jangada.storage.table;

import dev.jangada.common.TableWrite;
import dev.jangada.storage.ChangePlan.Output;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.TableFiles.StoredFile;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.support.TableTypes;
import dev.jangada.storage.table.Manifests.Listed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks that the new partitions of a table fit the others. All that stay have passed this check, or were written by
 * one job, so the first file stands for them. Owned by one thread.
 */
final class TableFit {
    private static final Pattern EXTENSION = Pattern.compile("(\\.tsv)?\\.[a-z]+(\\.gz|\\.zst)?$");

    private final TableFiles files;
    private final Manifests manifests;
    private final Set<String> replaced;
    private final List<StoredFile> strays = new ArrayList<>();

    TableFit(TableFiles files, Manifests manifests, Set<String> replaced) {
        this.files = files;
        this.manifests = manifests;
        this.replaced = replaced;
    }

    /** Returns the parts without rows at the top of the tables that were checked and get rows. */
    List<StoredFile> strays() {
        return strays;
    }

    /**
     * Checks one table.
     *
     * @param added one of its new partitions
     * @throws StorageException if a reader could not combine the files
     */
    void check(TableWrite table, Optional<Output> added, ColumnCheck columns) throws StorageException {
        if (!table.name().isEmpty()) {
            checkIsNoTable(table);
        }
        List<StoredFile> empty = emptyParts(table);
        added.ifPresent(any -> strays.addAll(empty));
        StoredFile first = firstFile(table.name(), empty).orElse(null);
        if (first == null) {
            return;
        }
        Listed kept = manifests.find(first.name(), any -> true).orElseThrow(() -> foreign(table, first));
        List<String> keys = TablePaths.keys(TablePaths.below(table.name(), PartNames.output(first.name())));
        for (String named : table.partitions()) {
            checkKeys(table, TablePaths.keys(named), keys, false);
        }
        if (added.isPresent()) {
            checkKeys(
                    table,
                    TablePaths.keys(TablePaths.below(table.name(), added.get().directory())),
                    keys,
                    true);
            String own = extension(added.get().manifest().parts().get(0).name());
            Optional<String> conflict = own.equals(extension(first.name()))
                    ? columns.conflict(
                            table.name(),
                            new ColumnCheck.Existing(files.path(first.name()), first.bytes(), types(kept)))
                    : Optional.of("the job writes " + own + " files");
            if (conflict.isPresent()) {
                throw refusal(
                        table,
                        "its readers could not combine the new files with " + first.name() + ", because "
                                + conflict.get() + ". Write the same columns and types, or replace all partitions in"
                                + " one job");
            }
        }
    }

    private void checkIsNoTable(TableWrite named) throws StorageException {
        Optional<StoredFile> first = firstFile("", List.of());
        if (first.isPresent()
                && TableTypes.tableOf(PartNames.output(first.get().name())).isEmpty()) {
            throw refusal(
                    named,
                    "it would be inside the table that has " + first.get().name() + ". Remove its name");
        }
    }

    private void checkKeys(TableWrite table, List<String> own, List<String> kept, boolean areAll)
            throws StorageException {
        if (kept.isEmpty() || kept.contains("")) {
            throw refusal(table, "it is not a partitioned table. Choose another output, or remove this one");
        } else if (!own.equals(areAll ? kept : kept.subList(0, Math.min(own.size(), kept.size())))) {
            throw refusal(
                    table,
                    "it is partitioned by " + String.join(", ", kept) + ", and the job by " + String.join(", ", own)
                            + ". Use the same columns");
        }
    }

    /** An empty table has one part at its top, with all columns. Readers cannot combine it with a partition. */
    private List<StoredFile> emptyParts(TableWrite table) throws StorageException {
        Set<String> names = manifests.at("").stream()
                .flatMap(top -> top.manifest().parts().stream())
                .filter(part ->
                        part.records() == 0 && PartNames.output(part.name()).equals(table.name()))
                .map(PartSummary::name)
                .collect(Collectors.toSet());
        List<StoredFile> found = new ArrayList<>();
        if (!names.isEmpty()) {
            files.visit(table.name(), any -> false, file -> !names.contains(file.name()) || found.add(file));
        }
        return found;
    }

    private Optional<StoredFile> firstFile(String directory, List<StoredFile> ignored) throws StorageException {
        List<StoredFile> first = new ArrayList<>();
        files.visit(directory, name -> !isHidden(name) && !replaced.contains(name), file -> {
            if (file.bytes() != 0 && !isHidden(file.name()) && !ignored.contains(file)) {
                first.add(file);
            }
            return first.isEmpty();
        });
        return first.stream().findFirst();
    }

    private static boolean isHidden(String name) {
        return GlobPattern.hidden(TablePaths.lastLevel(name));
    }

    private static String extension(String name) {
        Matcher extension = EXTENSION.matcher(name);
        return extension.find() ? extension.group() : "";
    }

    private static List<String> types(Listed file) {
        String table = TableTypes.tableOf(PartNames.output(file.part().name()));
        return file.output().manifest().tables().stream()
                .filter(each -> each.name().equals(table))
                .flatMap(each -> each.types().stream())
                .toList();
    }

    private StorageException foreign(TableWrite table, StoredFile file) {
        return refusal(
                table,
                "it holds " + file.name() + ", which no manifest in it names. If the table is a named output, write to"
                        + " the directory above it and give the name to write(...). Otherwise copy the table with a job"
                        + " first");
    }

    private StorageException refusal(TableWrite table, String reason) {
        return StorageException.permanent(
                "Cannot replace partitions of " + files.path(table.name()) + ": " + reason + ".");
    }
}
