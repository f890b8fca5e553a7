package dev.jangada.data;

import dev.jangada.api.type.Type;
import dev.jangada.common.DataSetNames;
import dev.jangada.storage.AbsolutePaths;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.support.ParallelRequests;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A directory that holds named data sets, on a file system, in S3 or in HDFS. Any number of clusters and programs may
 * share a warehouse, and using one does not require a cluster. Immutable.
 *
 * <pre>{@code
 * Warehouse warehouse = Warehouse.at("s3://bucket/jangada");
 * Optional<Long> degrees = warehouse.data("hottest", Long.class, Long.class).get(1950L);
 * }</pre>
 */
public final class Warehouse {
    /** The environment variable that names the warehouse. */
    public static final String VARIABLE = "JANGADA_WAREHOUSE";

    /** The location, as an absolute path or a URI. */
    private final String location;

    private final Storage storage;
    private final Clock clock;

    public Warehouse(String location, Storage storage, Clock clock) {
        this.location = location;
        this.storage = storage;
        this.clock = clock;
    }

    public String location() {
        return location;
    }

    public Storage storage() {
        return storage;
    }

    /**
     * Returns the warehouse at a location. The directory is created by the first write.
     *
     * @throws IllegalArgumentException if the location is blank
     */
    public static Warehouse at(String location) {
        if (location.isBlank()) {
            throw new IllegalArgumentException(
                    "the warehouse location is empty: give a directory or URI; perhaps a variable is not set");
        }
        return new Warehouse(
                AbsolutePaths.of(location).replaceFirst("(?<=[^/:])/+$", ""), Storages.byPath(), Clock.systemUTC());
    }

    /** Returns the warehouse that the environment names, or empty if it names none. */
    public static Optional<Warehouse> fromEnvironment(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(VARIABLE))
                .filter(location -> !location.isBlank())
                .map(Warehouse::at);
    }

    /**
     * Returns the warehouse {@linkplain #fromEnvironment that the environment names}. The default is the directory
     * {@code jangada} in {@code XDG_DATA_HOME} or, if that is not set, in {@code ~/.local/share}.
     */
    public static Warehouse forUser(Map<String, String> environment) {
        String data = environment.getOrDefault("XDG_DATA_HOME", "");
        String home = environment.getOrDefault("HOME", "");
        String share = (home.isBlank() ? System.getProperty("user.home") : home) + "/.local/share";
        return fromEnvironment(environment).orElseGet(() -> at((data.isBlank() ? share : data) + "/jangada"));
    }

    /**
     * Returns a typed view of a data set, which need not exist yet.
     *
     * @throws dev.jangada.api.error.JobDefinitionException if the name is invalid, or a class has no Jangada type
     * @throws StorageException if no storage supports the warehouse's location
     */
    public <K, V> NamedDataSet<K, V> data(String name, Class<K> keyClass, Class<V> valueClass) throws StorageException {
        return new NamedDataSet<>(versions(name), Type.of(keyClass).asKey(), Type.of(valueClass));
    }

    /** Returns the version log of a data set, for tools that do not have its key and value classes. */
    public VersionLog versions(String name) throws StorageException {
        return new VersionLog(this, name);
    }

    /** Returns the latest version of each data set, by name. Makes three storage requests per data set. */
    public SortedMap<String, Version> list() throws StorageException {
        List<String> names = storage.metadata(location).names(location).stream()
                .filter(DataSetNames::isName)
                .toList();
        List<Version> versions = ParallelRequests.each(
                names,
                ParallelRequests.DEFAULT_PARALLELISM,
                name -> versions(name).latest());
        SortedMap<String, Version> all = new TreeMap<>();
        for (int i = 0; i < names.size(); i++) {
            if (versions.get(i).exists()) {
                all.put(names.get(i), versions.get(i));
            }
        }
        return all;
    }

    /** Returns the same warehouse accessed through another storage, such as one that forwards requests to a cluster. */
    public Warehouse withStorage(Storage other) {
        return new Warehouse(location, other, clock);
    }

    Instant now() {
        return clock.instant();
    }

    @Override
    public String toString() {
        return location;
    }
}
