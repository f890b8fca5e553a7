package dev.jangada.data;

import dev.jangada.api.text.Utf8;
import dev.jangada.storage.StorageException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Reads one version of a data set, whatever is written meanwhile. Thread-safe. */
public final class Snapshot {
    private static final int MAX_NAMED = 10;

    private final VersionLog log;
    private final Version version;
    private final PartCache cache;
    private final AtomicLong fetched = new AtomicLong();

    Snapshot(VersionLog log, Version version, PartCache cache) {
        this.log = log;
        this.version = version;
        this.cache = cache;
    }

    /** Takes objects. */
    @FunctionalInterface
    public interface Visitor {
        /** Called once for each. */
        void visit(StoredObject object) throws StorageException;
    }

    /** The data set's name. */
    public String name() {
        return log.name();
    }

    /** What is read. */
    public Version version() {
        return version;
    }

    /** How its objects are encoded. */
    public Schemas schemas() {
        return version.schemas();
    }

    VersionLog log() {
        return log;
    }

    /** How many bytes of tables were read from the home so far, and not from a cache. */
    public long fetchedBytes() {
        return fetched.get();
    }

    void countFetched(int bytes) {
        fetched.addAndGet(bytes);
    }

    /** Returns this, if its objects can be decoded as a reader means to. */
    public Snapshot as(Schemas wanted) throws StorageException {
        if (!wanted.keys().matches(schemas().keys())
                || !wanted.values().matches(schemas().values())) {
            throw StorageException.permanent("The data set '" + name() + "' has " + schemas() + ", not " + wanted
                    + ": load it with the classes that it was saved with (String for text).");
        }
        return this;
    }

    /** The encoded value of an encoded key. Takes two requests for each run that is looked into. */
    public Optional<Utf8> get(Utf8 key) throws StorageException {
        try (ObjectCursor found = select(List.of(key))) {
            return Optional.ofNullable(found.next()).map(StoredObject::value);
        }
    }

    /** The objects that have some keys, which are sorted and of one of the {@link #partitions}. */
    public ObjectCursor select(List<Utf8> keys) {
        return new LookupCursor(this, keys.iterator());
    }

    /** Fails unless there is an object for each key, and names those without. */
    public void requireKeys(Collection<Utf8> keys) throws StorageException {
        SortedSet<Utf8> unknown = new TreeSet<>(keys);
        int count = version.partitions();
        for (List<Utf8> some : unknown.stream()
                .collect(Collectors.groupingBy(key -> HashPartition.of(key, count)))
                .values()) {
            drain(select(some), object -> unknown.remove(object.key()));
        }
        if (!unknown.isEmpty()) {
            throw missingKeyError(unknown);
        }
    }

    /** Says that there are no such keys. */
    public StorageException missingKeyError(Collection<Utf8> unknown) {
        String named = unknown.stream().limit(MAX_NAMED).map(schemas()::quoted).collect(Collectors.joining(", "));
        String more = unknown.size() > MAX_NAMED ? " and " + (unknown.size() - MAX_NAMED) + " more" : "";
        return StorageException.permanent("The data set '" + name() + "' has no key " + named + more
                + ": jangada data get " + name() + " --keys shows those that it has.");
    }

    /** Partitions that together have all objects, and each of which needs at most two tables of a run. */
    public List<HashPartition> partitions() {
        return HashPartition.all(version.partitions());
    }

    /** The objects of a partition. */
    public ObjectCursor scan(HashPartition partition) {
        return scan(version.runs(), partition);
    }

    ObjectCursor scan(List<Run> runs, HashPartition partition) {
        if (runs.size() == 1 && runs.get(0).parts().size() == partition.count()) {
            return table(runs.get(0), partition, cache);
        }
        List<TableReader> tables = new ArrayList<>();
        for (Run run : runs) {
            partition.overlapping(run.parts().size()).forEach(part -> tables.add(table(run, part, cache)));
        }
        return new MergingCursor(tables, partition);
    }

    TableReader table(Run run, HashPartition partition, PartCache through) {
        return new TableReader(new TableFile(this, run, run.parts().get(partition.index()), through));
    }

    /** Visits all objects, one partition after the other. */
    public void forEach(Visitor visitor) throws StorageException {
        for (HashPartition partition : partitions()) {
            drain(scan(partition), visitor);
        }
    }

    private static void drain(ObjectCursor cursor, Visitor visitor) throws StorageException {
        try (cursor) {
            for (StoredObject object = cursor.next(); object != null; object = cursor.next()) {
                visitor.visit(object);
            }
        }
    }

    /** Reads all runs and compares them with their checksums; returns what is wrong, a sentence each. */
    public List<String> verify() throws StorageException {
        List<String> damages = new ArrayList<>();
        for (Run run : version.runs()) {
            damages.addAll(log.warehouse()
                    .storage()
                    .verify(log.runDirectory(run.tag()))
                    .damages());
        }
        return damages;
    }

    /** A run that can't be read may have been deleted on purpose. */
    StorageException explain(Run run, StorageException failure) {
        try {
            Version latest = log.latest();
            boolean isDeleted =
                    latest.number() > version.number() && !latest.hasRun(run.tag()) && !log.isPublished(run.tag());
            return isDeleted ? log.superseded(version.number()) : failure;
        } catch (StorageException also) {
            failure.addSuppressed(also);
            return failure;
        }
    }
}
