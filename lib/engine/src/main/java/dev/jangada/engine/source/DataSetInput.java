package dev.jangada.engine.source;

import dev.jangada.api.text.Utf8;
import dev.jangada.data.DataSetAddress;
import dev.jangada.data.HashPartition;
import dev.jangada.data.Snapshot;
import dev.jangada.data.Version;
import dev.jangada.engine.input.DataRange;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/** The input of a branch that reads named data sets. Each partition becomes one split. */
final class DataSetInput implements SourceInput {
    /** The size of the sample for few partitions. */
    private static final int MIN_SAMPLE_RECORDS = 2000;

    /** The index of the branch. */
    private final int source;

    /** One data set, or the two sides of a merge join. */
    private final List<Found> dataSets;

    /** The keys to read, or empty to read all objects. */
    private final Optional<SortedSet<Utf8>> keys;

    DataSetInput(int source, List<Found> dataSets, Optional<SortedSet<Utf8>> keys) {
        this.source = source;
        this.dataSets = dataSets;
        this.keys = keys;
    }

    /** A data set and the version of it that the job reads. */
    record Found(DataSetAddress address, Snapshot snapshot) {
        static Found of(InputPattern input, TaskEnvironment environment) throws StorageException {
            return new Found(input.dataSet().orElseThrow(), input.snapshot(environment.storage()));
        }

        DataRange range(HashPartition partition) {
            return new DataRange(
                    address,
                    snapshot.version().id(),
                    partition,
                    snapshot.version().bytes() / partition.count());
        }
    }

    private Stream<Version> versions() {
        return dataSets.stream().map(found -> found.snapshot().version());
    }

    private int partitions() {
        return versions().mapToInt(Version::partitions).max().orElseThrow();
    }

    @Override
    public long bytes() {
        return versions().mapToLong(Version::bytes).sum();
    }

    @Override
    public int files() {
        return versions().mapToInt(Version::parts).sum();
    }

    @Override
    public List<Split> cut(long splitBytes) throws StorageException {
        if (keys.isPresent()) {
            dataSets.get(0).snapshot().requireKeys(keys.get());
        }
        return wanted().map(this::split).toList();
    }

    private Stream<HashPartition> wanted() {
        int count = partitions();
        return keys.filter(some -> !some.isEmpty())
                .map(some ->
                        some.stream().map(key -> HashPartition.of(key, count)).distinct())
                .orElseGet(() -> HashPartition.all(count).stream());
    }

    private Split split(HashPartition partition) {
        return new Split(
                partition.index(),
                source,
                List.of(),
                dataSets.stream().map(found -> found.range(partition)).toList());
    }

    @Override
    public boolean isSampleRepresentative() {
        return keys.isEmpty();
    }

    /**
     * Samples a narrow range of hashes. The start of a part would be biased, because it holds only the smallest keys.
     */
    @Override
    public void sample(int ranges, Probe.Visitor visitor) throws IOException, TaskException {
        List<HashPartition> all = wanted().toList();
        long wantedRecords = Math.max(MIN_SAMPLE_RECORDS, (long) Probe.KEYS_PER_PARTITION * ranges);
        double fraction = keys.isPresent()
                ? Math.min(1, (double) Probe.places(ranges) / all.size())
                : Math.min(
                        1,
                        Math.min(
                                (double) wantedRecords
                                        / versions().mapToLong(Version::records).sum(),
                                (double) Probe.MAX_BYTES * ranges / bytes()));
        int count = (int) Math.ceil(fraction * all.size());
        int narrowing = (int) Math.max(1, Math.min(Integer.MAX_VALUE, 1 / fraction) / all.size());
        for (int i = 0; i < count && !visitor.isDone(); i++) {
            HashPartition narrow = new HashPartition(all.get(i).index() * narrowing, partitions() * narrowing);
            new Probe(split(narrow), (double) all.size() * narrowing / count, 1.0 / count, Probe.ALL).passTo(visitor);
        }
    }
}
