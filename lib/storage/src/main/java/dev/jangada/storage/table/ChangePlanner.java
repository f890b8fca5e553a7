package dev.jangada.storage.table;

import dev.jangada.common.TableWrite;
import dev.jangada.storage.ChangePlan;
import dev.jangada.storage.ChangePlan.Output;
import dev.jangada.storage.ChangePlan.Swap;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.TableFiles.StoredFile;
import dev.jangada.storage.support.ParallelRequests;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Decides whether a job may change a settled table, and plans the change. It reads only the replaced directories, the
 * manifests above them and one other file, so its time does not grow with the table. Used once, by one thread.
 */
final class ChangePlanner {
    private final TableFiles table;
    private final ChangeLog log;
    private final Manifest committed;
    private final JobIdentity job;
    private final Intent intent;
    private final NewPartitions added;
    private final Set<String> replaced;
    private final Manifests manifests;

    /** A plan, and the entry that commits it. */
    record Planned(ChangePlan plan, Change entry) {}

    ChangePlanner(TableFiles table, Manifest committed, Intent intent, NewPartitions added) {
        this.table = table;
        this.log = new ChangeLog(table);
        this.committed = committed;
        this.job = committed.owner();
        this.intent = intent;
        this.added = added;
        this.replaced = added.directories().keySet();
        this.manifests = new Manifests(table);
    }

    /**
     * Returns the plan.
     *
     * @throws StorageException if the job may not change the table
     */
    Planned plan(ChangeLog.Listing settled, ColumnCheck columns) throws StorageException {
        table.repair("", job);
        Optional<Manifest> top = manifests.at("").map(Output::manifest);
        checkSameTable(top, settled);
        checkNoConflict(settled);
        TableFit fit = new TableFit(table, manifests, replaced);
        for (TableWrite each : intent.tables()) {
            fit.check(each, added.firstOf(each), columns);
        }
        Map<String, Long> before = new ConcurrentHashMap<>();
        List<Swap> swaps = ParallelRequests.each(
                replaced, ParallelRequests.DEFAULT_PARALLELISM, directory -> swap(directory, before));
        Map<String, Long> after = added.outputs()
                .collect(Collectors.toMap(
                        Output::directory, output -> output.manifest().records()));
        Output own = new Output("", new Manifest(job, committed.definition(), List.of()));
        return new Planned(
                new ChangePlan(swaps, shortened(fit.strays()), fit.strays(), top.isEmpty() ? List.of(own) : List.of()),
                new Change(
                        job,
                        UUID.randomUUID().toString(),
                        top.map(manifest -> manifest.owner().tag()).orElse(""),
                        List.copyOf(replaced),
                        PartitionChange.between(before, after),
                        false));
    }

    /** Jobs that begin on a missing table may find the manifest without parts that the first of them has made. */
    private void checkSameTable(Optional<Manifest> top, ChangeLog.Listing settled) throws StorageException {
        String tag = top.map(manifest -> manifest.owner().tag()).orElse("");
        boolean hasParts = top.filter(manifest -> !manifest.parts().isEmpty()).isPresent();
        boolean isOther =
                !tag.equals(intent.table()) && (hasParts || !intent.table().isEmpty());
        if (isOther || settled.latest() < intent.base() || (hasParts && job.isBeforeJobWithTag(tag))) {
            throw refusal("it was replaced or removed as a whole after this job was submitted. Run the job again");
        }
    }

    /**
     * A job yields to any change of its partitions that it may not have seen, unless that came from an earlier job and
     * it has read nothing from the table. It also yields to a later job that was done before it began.
     */
    private void checkNoConflict(ChangeLog.Listing settled) throws StorageException {
        if (settled.latest() - intent.base() >= ChangeLog.KEPT) {
            throw refusal(ChangeLog.KEPT + " other jobs have changed it since this job began. Run the job again");
        }
        List<Long> numbers = LongStream.concat(
                        settled.done(any -> true).filter(number -> number > intent.base()),
                        settled.done(job::isBeforeJobWithTag))
                .distinct()
                .boxed()
                .toList();
        for (Optional<Change> found : ParallelRequests.each(numbers, ParallelRequests.DEFAULT_PARALLELISM, log::read)) {
            Change other = found.orElseThrow(log::busy);
            Optional<String> both = other.overlap(replaced);
            if (both.isPresent() && (intent.readsTable() || !other.job().isBeforeJobWithTag(job.tag()))) {
                throw refusal((other.job().cluster().equals(job.cluster())
                                ? other.job().job()
                                : "another job")
                        + " has changed " + (both.get().isEmpty() ? "the table" : both.get())
                        + " since this job was submitted, and a job does not undo newer data. Run the job again");
            }
        }
    }

    private Swap swap(String directory, Map<String, Long> records) throws StorageException {
        table.repair(directory, job);
        Inventory old = Inventory.of(table, manifests, directory);
        if (old.problem().isPresent()) {
            throw refusal(old.problem().get() + ". A job replaces only what jobs have written: move that file away");
        }
        old.checkOwners(table, job.principal());
        old.partitions().forEach((name, count) -> {
            if (TablePaths.isPartition(name)) {
                records.put(name, count);
            }
        });
        return new Swap(
                directory,
                old.files(),
                Objects.requireNonNull(added.directories().get(directory)));
    }

    /** Checks the owners of the manifests above the replaced directories, and returns those that lose parts. */
    private List<Output> shortened(List<StoredFile> strays) throws StorageException {
        Set<String> gone = new HashSet<>(replaced);
        strays.forEach(stray -> gone.add(stray.name()));
        SortedSet<String> above = new TreeSet<>(Set.of(""));
        gone.forEach(name -> above.addAll(TablePaths.above(name)));
        List<Output> shortened = new ArrayList<>();
        for (Optional<Output> found :
                ParallelRequests.each(above, ParallelRequests.DEFAULT_PARALLELISM, manifests::at)) {
            if (found.isEmpty()) {
                continue;
            }
            Output output = found.get();
            Manifest old = output.manifest();
            job.principal()
                    .checkMayChange(
                            "The output " + table.path(output.directory()),
                            old.owner().principal().name());
            List<PartSummary> kept = old.parts().stream()
                    .filter(part -> !TablePaths.isInAny(output.name(part.name()), gone))
                    .toList();
            if (kept.size() < old.parts().size()) {
                shortened.add(new Output(
                        output.directory(), new Manifest(old.owner(), old.definition(), kept, old.tables())));
            }
        }
        return shortened;
    }

    private StorageException refusal(String reason) {
        return StorageException.permanent("Cannot change the table " + table.path("") + ": " + reason + ".");
    }
}
