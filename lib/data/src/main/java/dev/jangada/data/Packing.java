package dev.jangada.data;

import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Moves superseded versions and their small runs into {@link Pack packs}. A version stays readable for a day. With
 * files of its own for that long, each write would list the files of all writes of that day.
 *
 * <p>May run concurrently with any readers and writers, and the next writer finishes it after a crash. Thread-safe.
 */
final class Packing {
    /** The newest versions keep their own files, so that most readers and writers never read a pack. */
    static final int UNPACKED_VERSIONS = 8;

    private static final int MAX_PARTS_OF_SMALL_RUN = 8;

    private final VersionLog log;
    private final History history;

    Packing(VersionLog log) {
        this.log = log;
        this.history = log.history();
    }

    /** Packs each range of versions that is complete and old enough. */
    void run() throws StorageException {
        List<Long> numbers = log.numbers();
        List<Long> due = numbers.stream()
                .map(Pack::startOf)
                .distinct()
                .filter(start -> start + Pack.SIZE + UNPACKED_VERSIONS <= numbers.getLast() + 1)
                .toList();
        for (long start : due) {
            Optional<Pack> pack = history.read(start);
            if (pack.isEmpty()) {
                pack = create(start);
            }
            if (pack.isPresent()) {
                deleteOriginals(pack.get(), numbers);
            }
        }
        if (!due.isEmpty()) {
            deleteTablesIfRemoved(due);
        }
    }

    /** Returns empty if the range has expired, and holds only a version that a paused writer has created again. */
    private Optional<Pack> create(long start) throws StorageException {
        Optional<Version> successor = log.read(start + Pack.SIZE);
        List<Version> versions = new ArrayList<>();
        VersionLog.Chain chain = log.chain();
        Optional<Version> at = successor;
        while (at.isPresent() && at.get().number() > start) {
            at = chain.parentOf(at.get());
            at.ifPresent(versions::addFirst);
        }
        if (versions.isEmpty()) {
            return Optional.empty();
        }
        List<Run> runs = runsOf(versions);
        List<String> obsolete = runs.stream()
                .map(Run::tag)
                .filter(tag -> !successor.orElseThrow().hasRun(tag))
                .toList();
        history.create(new Pack(log.warehouse().now(), versions, obsolete), smallTables(runs));
        return history.read(start);
    }

    /** A part is missing if its data set was removed or compacted, or if another writer has finished this pack. */
    private List<History.Table> smallTables(List<Run> runs) throws StorageException {
        List<History.Table> tables = new ArrayList<>();
        for (Run run : runs) {
            for (PartSummary part : isSmall(run) ? run.parts() : List.<PartSummary>of()) {
                log.readPart(run, part)
                        .ifPresent(bytes -> tables.add(new History.Table(run.tag(), part.name(), bytes)));
            }
        }
        return tables;
    }

    /** The version files go last, because they tell the next writer that this is not finished. */
    private void deleteOriginals(Pack pack, List<Long> numbers) throws StorageException {
        Version latest = log.latest();
        for (Run run : runsOf(pack.versions())) {
            // A writer that was paused for a day may have recreated the successor, so check the latest version too.
            if (isSmall(run) && pack.obsoleteRuns().contains(run.tag()) && !latest.hasRun(run.tag())) {
                log.deleteRun(run.tag());
            }
        }
        for (long number : numbers) {
            if (Pack.startOf(number) == pack.start()) {
                log.deleteVersion(number);
            }
        }
    }

    /**
     * Deletes the copies if the data set has been removed since. Otherwise:
     *
     * <ol>
     *   <li>This writer reads the tables. A removal then deletes all runs, and the tables of all packs.
     *   <li>This writer stores its copies, and the removed objects stay for another day.
     * </ol>
     */
    private void deleteTablesIfRemoved(List<Long> starts) throws StorageException {
        VersionLog.Chain chain = log.chain();
        Optional<Version> at = Optional.of(log.latest());
        while (at.isPresent() && at.get().exists() && at.get().number() > starts.getFirst() + Pack.SIZE) {
            at = chain.parentOf(at.get());
        }
        for (long start : starts) {
            if (at.isPresent() && !at.get().exists() && at.get().number() >= start + Pack.SIZE) {
                history.deleteTables(start);
            }
        }
    }

    private static List<Run> runsOf(List<Version> versions) {
        return versions.stream()
                .flatMap(version -> version.runs().stream())
                .distinct()
                .toList();
    }

    private static boolean isSmall(Run run) {
        return run.bytes() <= Maintenance.SMALL_BYTES && run.parts().size() <= MAX_PARTS_OF_SMALL_RUN;
    }
}
