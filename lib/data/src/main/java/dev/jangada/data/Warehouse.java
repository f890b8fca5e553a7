package dev.jangada.data;

import dev.jangada.api.internal.DataSetNames;
import dev.jangada.api.type.Type;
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
 * Locates named data sets: a directory on a disk, in S3 or in HDFS, which any number of clusters and programs may share. Needs no
 * cluster. Immutable.
 *
 * <pre>{@code
 * Optional<Long> degrees = Home.at("s3://bucket/jangada").data("hottest", Long.class, Long.class).get(1950L);
 * }</pre>
 */
public final class Warehouse {
    /** The environment variable that names the home. */
    public static final String VARIABLE = "JANGADA_HOME";

    private final String location;
    private final Storage storage;
    private final Clock clock;

    Warehouse(String location, Storage storage, Clock clock) {
        this.location = location;
        this.storage = storage;
        this.clock = clock;
    }

    /**
     * The home at a place, which is made when something is first written there.
     *
     * @throws IllegalArgumentException if the place is an empty text
     */
    public static Warehouse at(String location) {
        if (location.isBlank()) {
            throw new IllegalArgumentException(
                    "the home is an empty text: name a place; perhaps a variable is not set");
        }
        return new Warehouse(
                AbsolutePaths.of(location).replaceFirst("(?<=[^/:])/+$", ""), Storages.byPath(), Clock.systemUTC());
    }

    /** The home that {@value #VARIABLE} names in an environment, if it does. */
    public static Optional<Warehouse> fromEnvironment(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(VARIABLE))
                .filter(location -> !location.isBlank())
                .map(Warehouse::at);
    }

    /** The {@link #fromEnvironment} one, or else {@code jangada} in the user's folder for data, {@code XDG_DATA_HOME} or {@code ~/.local/share}. */
    public static Warehouse forUser(Map<String, String> environment) {
        String data = environment.getOrDefault("XDG_DATA_HOME", "");
        return fromEnvironment(environment)
                .orElseGet(() ->
                        at((data.isBlank() ? System.getProperty("user.home") + "/.local/share" : data) + "/jangada"));
    }

    /**
     * A data set, which need not exist yet.
     *
     * @throws dev.jangada.api.error.JobDefinitionException if the name can't be one, or there is no type for a class
     * @throws StorageException if there is no storage for this home
     */
    public <K, V> NamedDataSet<K, V> data(String name, Class<K> keyClass, Class<V> valueClass) throws StorageException {
        return new NamedDataSet<>(versions(name), Type.of(keyClass), Type.of(valueClass));
    }

    /** The versions of a data set, for tools that know no classes. */
    public VersionLog versions(String name) throws StorageException {
        return new VersionLog(this, name);
    }

    /** The latest version of each data set, by its name. Takes two requests for each. */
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

    /** Where it is, as an absolute path or with a scheme. */
    public String location() {
        return location;
    }

    /** Returns the same home, read through another storage, such as one that asks a cluster. */
    public Warehouse withStorage(Storage other) {
        return new Warehouse(location, other, clock);
    }

    Storage storage() {
        return storage;
    }

    Instant now() {
        return clock.instant();
    }

    @Override
    public String toString() {
        return location;
    }
}
