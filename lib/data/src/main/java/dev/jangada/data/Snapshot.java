package dev.jangada.data;

import dev.jangada.api.text.Utf8;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.table.Tables;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** A read-only view of one version of a data set. Later writes do not affect it. Thread-safe. */
public final class Snapshot {
    private static final int MAX_NAMED = 10;

    private final VersionLog log;
    private final Version version;
    private final PartCache cache;
    private final Schemas schemas;
    private final AtomicLong fetched;

    Snapshot(VersionLog log, Version version, PartCache cache) {
        this(log, version, cache, version.schemas(), new AtomicLong());
    }

    private Snapshot(VersionLog log, Version version, PartCache cache, Schemas schemas, AtomicLong fetched) {
        this.log = log;
        this.version = version;
        this.cache = cache;
        this.schemas = schemas;
        this.fetched = fetched;
    }

    /** Receives the objects of a snapshot. */
    @FunctionalInterface
    public interface Visitor {
        /** Called once for each object. */
        void visit(StoredObject object) throws StorageException;
    }

    /** Returns the data set's name. */
    public String name() {
        return log.name();
    }

    /** Returns the version that this snapshot reads. */
    public Version version() {
        return version;
    }

    /** Returns the schemas of the objects. */
    public Schemas schemas() {
        return schemas;
    }

    VersionLog log() {
        return log;
    }

    /** Returns the number of table bytes read from the warehouse so far. Cache hits are not counted. */
    public long fetchedBytes() {
        return fetched.get();
    }

    void countFetched(int bytes) {
        fetched.addAndGet(bytes);
    }

    /**
     * Returns a view whose objects can be decoded with the given schemas.
     *
     * @throws StorageException if the data set has other objects
     */
    public Snapshot as(Schemas wanted) throws StorageException {
        if (wanted.keys().matches(schemas.keys()) && wanted.values().matches(schemas.values())) {
            return this;
        } else if (version.convertsTo(wanted)) {
            return new Snapshot(log, version, cache, wanted, fetched);
        }
        throw StorageException.permanent("The data set '" + name() + "' has " + schemas + ", not " + wanted
                + ": load it with the classes that it was saved with (String for text).");
    }

    /** Returns the encoded value of an encoded key. Makes two storage requests for each run that it searches. */
    public Optional<Utf8> get(Utf8 key) throws StorageException {
        try (ObjectCursor found = select(List.of(key))) {
            return Optional.ofNullable(found.next()).map(StoredObject::value);
        }
    }

    /**
     * Returns the objects with the given keys. The keys must be sorted and belong to one of the {@link #partitions}.
     */
    public ObjectCursor select(List<Utf8> keys) {
        return new LookupCursor(this, keys.iterator());
    }

    /** Checks that every key exists. The exception names the missing keys. */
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

    /** Returns an exception that reports the given keys as missing. */
    public StorageException missingKeyError(Collection<Utf8> unknown) {
        String named = unknown.stream().limit(MAX_NAMED).map(schemas()::quoted).collect(Collectors.joining(", "));
        String more = unknown.size() > MAX_NAMED ? " and " + (unknown.size() - MAX_NAMED) + " more" : "";
        return StorageException.permanent("The data set '" + name() + "' has no key " + named + more
                + ": jangada data get " + name() + " --keys-only lists its keys.");
    }

    /** Returns partitions that together cover all objects. Each overlaps at most two partitions of any run. */
    public List<HashPartition> partitions() {
        return HashPartition.all(version.partitions());
    }

    /** Returns the objects of a partition. */
    public ObjectCursor scan(HashPartition partition) {
        return scan(version.runs(), partition);
    }

    ObjectCursor scan(List<Run> runs, HashPartition partition) {
        if (runs.size() == 1 && runs.get(0).parts().size() == partition.count() && !movesKeys(runs.get(0))) {
            return table(runs.get(0), partition, cache);
        }
        List<TableReader> tables = new ArrayList<>();
        for (Run run : runs) {
            (movesKeys(run) ? HashPartition.WHOLE : partition)
                    .overlapping(run.parts().size())
                    .forEach(part -> tables.add(table(run, part, cache)));
        }
        return new MergingCursor(tables, partition);
    }

    private boolean movesKeys(Run run) {
        return conversion(run).filter(EarlierRun.Conversion::movesKeys).isPresent();
    }

    Optional<EarlierRun.Conversion> conversion(Run run) {
        return version.conversion(run, schemas);
    }

    TableReader table(Run run, HashPartition partition, PartCache through) {
        return new TableReader(new TableFile(this, run, run.parts().get(partition.index()), through), conversion(run));
    }

    /** Visits all objects, partition by partition. */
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

    /** Reads all runs and verifies their checksums. Returns one message per problem. */
    public List<String> verify() throws StorageException {
        List<String> damages = new ArrayList<>();
        for (Run run : version.runs()) {
            damages.addAll(new Tables(log.warehouse().storage())
                    .verify(log.runDirectory(run.tag()))
                    .damages());
        }
        return damages;
    }

    /**
     * Returns the copy of a part that could not be read from its run.
     *
     * @throws StorageException {@code failure} if there is no copy, or a clearer one if the run has expired
     */
    byte[] packedCopy(Run run, PartSummary part, StorageException failure) throws StorageException {
        boolean isDeleted;
        try {
            Optional<byte[]> copy = log.history().table(version.number(), run.tag(), part.name());
            if (copy.isPresent() && copy.get().length == part.bytes()) {
                return copy.get();
            }
            Version latest = log.latest();
            isDeleted = latest.number() > version.number() && !latest.hasRun(run.tag()) && !log.isPublished(run.tag());
        } catch (StorageException also) {
            failure.addSuppressed(also);
            throw failure;
        }
        throw isDeleted ? log.superseded(version.number()) : failure;
    }
}
