package dev.jangada.storage.table;

import dev.jangada.common.OutputNames;
import dev.jangada.common.Platform;
import dev.jangada.common.ShellWords;
import dev.jangada.common.TableWrite;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.OutputVerification;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.storage.support.TableTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** What ordinary jobs and commands need to know about the tables at and above their paths. Thread-safe. */
public final class Tables {
    private final Storage storage;

    /**
     * A directory of a table.
     *
     * @param root the directory that has the table's manifest and log
     * @param directory the path below it
     */
    public record Place(String root, String directory) {
        /** Returns the change that replaces only this directory, which must be a partition. */
        public TableWrite asWrite() {
            String table = TableTypes.tableOf(directory);
            return new TableWrite(table, List.of(TablePaths.below(table, directory)));
        }
    }

    public Tables(Storage storage) {
        this.storage = storage;
    }

    /** Lists the log in a directory. It is empty if the storage has no tables, or this process may not see it. */
    static ChangeLog.Listing visibleLog(Storage storage, String root) throws StorageException {
        try {
            return new ChangeLog(storage.table(root)).list();
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return new ChangeLog.Listing(new TreeSet<>());
        }
    }

    private static List<Place> placesOf(String path) {
        String directory = Platform.withSlashes(path).replaceFirst("/+$", "");
        return TablePaths.isPartition(directory)
                ? TablePaths.roots(directory).stream()
                        .map(root -> new Place(root, TablePaths.below(root, directory)))
                        .toList()
                : List.of();
    }

    /** Returns the place of a partition in a table that has a manifest or a log at its top. */
    public Optional<Place> find(String partition) throws StorageException {
        for (Place place : placesOf(partition)) {
            if (visibleLog(storage, place.root()).latest() > 0
                    || storage.manifest(place.root()).isPresent()) {
                return Optional.of(place);
            }
        }
        return Optional.empty();
    }

    /** Returns whether a directory of a table has files, or a manifest lists some there. */
    public boolean exists(Place place) throws StorageException {
        TableFiles table = storage.table(place.root());
        return new ChangeLog(table).whileSettled(settled -> {
            List<TableFiles.StoredFile> first = new ArrayList<>();
            table.visit(place.directory(), any -> true, file -> !first.add(file));
            return !first.isEmpty()
                    || table.manifest("").stream()
                            .flatMap(manifest -> manifest.parts().stream())
                            .anyMatch(part -> part.name().startsWith(place.directory() + "/"));
        });
    }

    private List<Place> withLog(String output) throws StorageException {
        List<Place> places = new ArrayList<>();
        for (Place place : placesOf(output).isEmpty() ? List.of(new Place(output, "")) : placesOf(output)) {
            if (visibleLog(storage, place.root()).latest() > 0) {
                places.add(place);
            }
        }
        return places;
    }

    /** Finishes the change of the table that an ordinary output is, or is a partition of. */
    public void settle(String output) throws StorageException {
        for (Place place : withLog(output)) {
            new ChangeLog(storage.table(place.root())).settle();
        }
    }

    /** Records in such a table that an ordinary job is about to publish, so that no older job undoes its work. */
    public void announce(String output, JobIdentity job) throws StorageException {
        for (Place place : withLog(output)) {
            new ChangeLog(storage.table(place.root())).append(Change.announced(job, place.directory()));
        }
    }

    /**
     * Reads a whole published output or table, and compares it with its manifests.
     *
     * @throws StorageException if there is no output, a manifest is corrupt, or the storage fails or keeps no manifests
     */
    public OutputVerification verify(String output) throws StorageException {
        return TableVerification.of(storage.table(output), output);
    }

    /** Returns the records in each partition of an output. It has none if it is no partitioned table. */
    public Map<String, Long> partitions(String output) throws StorageException {
        Map<String, Long> records = new TreeMap<>();
        if (visibleLog(storage, output).latest() > 0) {
            records.putAll(Inventory.of(storage.table(output)).partitions());
        } else {
            storage.manifest(output).stream()
                    .flatMap(manifest -> manifest.parts().stream())
                    .forEach(part -> records.merge(PartNames.output(part.name()), part.records(), Long::sum));
        }
        records.keySet().removeIf(name -> !TablePaths.isPartition(name) || isOfRejects(name));
        return records;
    }

    /** Returns what to do about a partition that lacks a part which the manifest of its table lists. */
    public static String remedyForLoss(String partition) {
        return "restore it, write its partition again with replacePartitions, or drop that with jangada output remove "
                + ShellWords.quote(partition) + ".";
    }

    /** Returns whether a directory holds the rejected records of a job. */
    public static boolean isOfRejects(String directory) {
        return TableTypes.tableOf(directory).equals(OutputNames.REJECTS);
    }

    /** Returns the path that stands for the partitions that a job has written, in a question about their publisher. */
    public static String pathOfChange(String table, String tag) {
        return table.replaceFirst("/+$", "") + "/" + ChangeLog.DIRECTORY + "/" + tag;
    }

    /**
     * Returns the tag of the job that has published an output, or an empty string. For a {@link #pathOfChange}, it is
     * that job's tag while all of its partitions are as it left them, and otherwise that of a job that has replaced
     * or removed one.
     */
    public String publisherTag(String path) throws StorageException {
        if (!TablePaths.lastLevel(PartNames.output(path)).equals(ChangeLog.DIRECTORY)) {
            return storage.ancestors(path)
                    .get(0)
                    .publisher()
                    .map(JobIdentity::tag)
                    .orElse("");
        }
        String tag = TablePaths.lastLevel(path);
        TableFiles table = storage.table(PartNames.output(PartNames.output(path)));
        ChangeLog log = new ChangeLog(table);
        Optional<Change> change = log.doneBy(tag, log.list());
        if (change.isEmpty()) {
            return "";
        }
        List<PartitionChange> own = change.get().partitions().stream()
                .filter(partition -> !isOfRejects(partition.name()))
                .toList();
        return ParallelRequests.each(own, ParallelRequests.DEFAULT_PARALLELISM, partition -> {
                    Optional<JobIdentity> publisher = table.publisher(partition.name());
                    if (publisher.isPresent() || partition.after() == PartitionChange.ABSENT) {
                        return publisher.map(JobIdentity::tag).orElse(tag);
                    }
                    return log.lastToChange(partition.name())
                            .map(JobIdentity::tag)
                            .filter(last -> !last.equals(tag))
                            .orElse("");
                })
                .stream()
                .filter(found -> !found.equals(tag))
                .findFirst()
                .orElse(tag);
    }
}
