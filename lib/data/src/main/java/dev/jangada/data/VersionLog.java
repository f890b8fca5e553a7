package dev.jangada.data;

import dev.jangada.common.DataSetNames;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.JsonFile;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The sequence of versions of one data set. Each version is a file that only one writer can create, which serializes
 * all changes without a lock. Thread-safe.
 */
public final class VersionLog {
    /** The names of all entries in the directory of a data set. */
    public static final List<String> DIRECTORIES = List.of("versions", "writers", "runs", History.DIRECTORY);

    private static final String JSON = ".json";
    private static final JsonFile<WriteIntent> INTENT =
            new JsonFile<>(WriteIntent.class, JsonFile.Style.CHECKSUMMED, VersionFile.REMEDY);

    /** The suffix of an empty file that records that a version was created. It makes a lost version file detectable. */
    private static final String RECEIPT = ".made";

    private static final Pattern VERSION_FILE = Pattern.compile("[0-9]{10,18}\\.(json|made)");

    /** The limit on commit tries. A try fails only when another writer succeeds. */
    private static final int MAX_TRIES = 1_000;

    private final Warehouse warehouse;
    private final String name;
    private final String directory;
    private final MetadataStore files;
    private final History history;

    VersionLog(Warehouse warehouse, String name) throws StorageException {
        this.warehouse = warehouse;
        this.name = DataSetNames.check(name);
        this.directory = warehouse.location() + "/" + name;
        this.files = warehouse.storage().metadata(warehouse.location());
        this.history = new History(directory, files);
    }

    /** Reads versions, and keeps the last pack that it has read. Owned by one thread, for one walk. */
    final class Chain {
        private Optional<Pack> pack = Optional.empty();

        /**
         * A pack overrides a file, and is looked for after it. Otherwise:
         *
         * <ol>
         *   <li>A writer is about to create version 7, and is paused. Others create 7 to 40, and pack 1 to 31.
         *   <li>It creates the file of version 7 again, and a job that reads version 7 finds other runs in it.
         * </ol>
         */
        Optional<Version> read(long number) throws StorageException {
            if (pack.isEmpty() || pack.get().start() != Pack.startOf(number)) {
                String file = versionFile(number, JSON);
                Optional<byte[]> bytes = files.read(file);
                pack = history.read(number);
                if (pack.isEmpty()) {
                    return bytes.isEmpty() ? Optional.empty() : Optional.of(VersionFile.decode(bytes.get(), file));
                }
            }
            return pack.get().version(number);
        }

        /** Returns the version that another one has superseded, or empty if it is no longer kept. */
        Optional<Version> parentOf(Version version) throws StorageException {
            return read(version.number() - 1).filter(before -> before.writer().equals(version.parent()));
        }
    }

    /** Computes the content of the next version, or throws to reject the change. */
    @FunctionalInterface
    interface Change {
        Version.Content after(Version latest) throws StorageException;
    }

    /** Returns the data set's name. */
    public String name() {
        return name;
    }

    /** Returns the directory that holds the data set's files. */
    public String directory() {
        return directory;
    }

    Warehouse warehouse() {
        return warehouse;
    }

    History history() {
        return history;
    }

    Chain chain() {
        return new Chain();
    }

    /** Returns the latest version. Check {@link Version#exists}, because the data set may not exist. */
    public Version latest() throws StorageException {
        List<Long> numbers = numbers();
        if (numbers.isEmpty()) {
            return Version.NONE;
        }
        long last = numbers.get(numbers.size() - 1);
        return read(last)
                .orElseThrow(() -> StorageException.permanent(versionFile(last, JSON)
                        + ", the latest version of the data set, is missing: restore it, or delete "
                        + versionFile(last, RECEIPT) + " to continue from the previous version."));
    }

    /**
     * Returns a snapshot of the latest version.
     *
     * @throws StorageException if the data set does not exist, or the storage fails
     */
    public Snapshot snapshot() throws StorageException {
        Version latest = latest();
        if (!latest.exists()) {
            throw StorageException.permanent("There is no data set '" + name + "' in " + warehouse
                    + ": list the data sets with jangada data list, or choose another warehouse with --warehouse.");
        }
        return new Snapshot(this, latest, PartCache.NONE);
    }

    /** Returns a snapshot of the version with the given {@link Version#id id}, which reads through a cache. */
    public Snapshot snapshot(long id, PartCache cache) throws StorageException {
        long number = Version.numberOf(id);
        return new Snapshot(
                this, read(number).filter(version -> version.id() == id).orElseThrow(() -> superseded(number)), cache);
    }

    /** Returns whether a directory holds the versions of a data set, even a removed one. */
    static boolean isAt(String directory, Storage storage) throws StorageException {
        return storage.metadata(directory).names(directory + "/versions").stream()
                .anyMatch(VERSION_FILE.asMatchPredicate());
    }

    /** Returns the numbers of the versions that have a file of their own, oldest first. */
    List<Long> numbers() throws StorageException {
        return files.names(directory + "/versions").stream()
                .filter(VERSION_FILE.asMatchPredicate())
                .map(file -> Long.parseLong(file.substring(0, file.indexOf('.'))))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the number of the oldest version that is kept, or 1 if there is none. */
    long oldest() throws StorageException {
        long oldest = numbers().stream().findFirst().orElse(1L);
        for (long start : history.starts()) {
            Optional<Pack> pack = history.read(start);
            if (pack.isPresent()) {
                return pack.get().versions().getFirst().number();
            }
        }
        return oldest;
    }

    Optional<Version> read(long number) throws StorageException {
        return chain().read(number);
    }

    StorageException superseded(long number) {
        return StorageException.permanent(
                "Version " + number + " of the data set '" + name + "' is no longer in " + warehouse
                        + ": a replaced version is kept for a day, or until jangada data remove or compact;"
                        + " read it again.");
    }

    /**
     * Creates the writer's version, unless it already has one.
     *
     * @param base a version number up to which the writer is known to have no version
     * @return the writer's version; another process of the writer may have created it, possibly with a different
     *     operation
     */
    Version commit(String writer, long base, Version.Operation operation, Change change) throws StorageException {
        long checked = base;
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Version latest = latest();
            Optional<Version> own = find(writer, latest, checked);
            if (own.isPresent()) {
                confirm(own.get());
                return own.get();
            }
            Version next = latest.next(warehouse.now(), operation, writer, change.after(latest));
            files.create(versionFile(next.number(), JSON), VersionFile.encode(next));
            checked = latest.number();
        }
        throw StorageException.temporary(
                "Other writers changed the data set '" + name + "' " + MAX_TRIES
                        + " times while this writer tried to commit: use fewer concurrent writers.",
                null);
    }

    private void confirm(Version version) {
        try {
            files.create(versionFile(version.number(), RECEIPT), new byte[0]);
        } catch (StorageException e) {
            // The version is committed even without its receipt, so the writer must not see a failure.
        }
    }

    /** Searches for a writer's version by following parent links from {@code from} back to the number {@code after}. */
    Optional<Version> find(String writer, Version from, long after) throws StorageException {
        Chain chain = chain();
        Version at = from;
        while (at.number() > after + 1 && !at.writer().equals(writer)) {
            at = chain.parentOf(at)
                    .orElseThrow(() -> StorageException.permanent("The data set '" + name
                            + "' has changed and this writer started more than a day ago, so it is"
                            + " unknown whether its objects were saved: write them again."));
        }
        return at.writer().equals(writer) ? Optional.of(at) : Optional.empty();
    }

    /**
     * Returns the writer whose change has discarded the objects of another, or empty if the data set still has them.
     * Appends and merges discard nothing.
     *
     * @param writer the tag of a writer that has committed a run
     * @throws StorageException if the run is gone and the versions that tell why have expired, or the storage fails
     */
    public Optional<String> replacerOf(String writer) throws StorageException {
        Chain chain = chain();
        Version at = latest();
        while (!at.hasRun(writer)) {
            if (at.operation() == Version.Operation.SAVE || !at.exists() || at.number() == 1) {
                return Optional.of(at.writer());
            }
            at = chain.parentOf(at)
                    .orElseThrow(() -> StorageException.permanent("the data set '" + name
                            + "' has been merged or replaced since, and its older versions are no longer kept"));
        }
        return Optional.empty();
    }

    /** Stores a writer's intent, unless another of its processes already has. */
    void recordIntent(WriteIntent intent) throws StorageException {
        files.create(intentFile(intent.job().tag()), INTENT.encode(intent));
    }

    Optional<WriteIntent> intent(String writer) throws StorageException {
        Optional<byte[]> bytes = files.read(intentFile(writer));
        return bytes.isEmpty() ? Optional.empty() : Optional.of(INTENT.decode(bytes.get(), intentFile(writer)));
    }

    /** Returns the tags of all writers that have a run or may still create one. */
    List<String> writers() throws StorageException {
        return files.names(directory + "/writers").stream()
                .filter(file -> file.endsWith(JSON))
                .map(file -> file.substring(0, file.length() - JSON.length()))
                .toList();
    }

    /** Returns whether a version is older than {@code age}, by both its own time and the clock of the storage. */
    boolean isOlder(Version version, Duration age) throws StorageException {
        return isOlder(version.time(), versionFile(version.number(), JSON), age);
    }

    /** Returns whether a pack is older than {@code age}, by both its own time and the clock of the storage. */
    boolean isOlder(Pack pack, Duration age) throws StorageException {
        return isOlder(pack.time(), history.packFile(pack.start()), age);
    }

    /** Returns whether an intent is older than {@code age}, by both its own time and the clock of the storage. */
    boolean isOlder(WriteIntent intent, Duration age) throws StorageException {
        return isOlder(intent.time(), intentFile(intent.job().tag()), age);
    }

    /**
     * The storage's clock is read from a new file. If the clocks of the writers alone decided:
     *
     * <ol>
     *   <li>A writer whose clock is two days ahead commits a version.
     *   <li>It takes the version that it has just replaced for expired, and deletes it while a job reads it.
     * </ol>
     */
    private boolean isOlder(Instant written, String file, Duration age) throws StorageException {
        if (age.isZero() || !written.plus(age).isBefore(warehouse.now())) {
            return age.isZero();
        }
        String probe = directory + "/versions/clock";
        files.create(probe, new byte[0]);
        Optional<Instant> now = files.created(probe);
        files.delete(probe);
        return now.isPresent()
                && files.created(file)
                        .filter(created -> created.plus(age).isBefore(now.get()))
                        .isPresent();
    }

    String runDirectory(String writer) {
        if (writer.contains("/") || writer.equals("..")) { // A job can write a file that looks like a version.
            throw new IllegalArgumentException("the data set at " + directory + " names a run outside of it");
        }
        return directory + "/runs/" + writer;
    }

    /** Returns the whole of a small part, or empty if it has been deleted. */
    Optional<byte[]> readPart(Run run, PartSummary part) throws StorageException {
        return files.read(runDirectory(run.tag()) + "/" + part.name());
    }

    boolean isPublished(String writer) throws StorageException {
        return files.read(runDirectory(writer) + "/" + OutputArea.MANIFEST).isPresent();
    }

    /**
     * Deletes a run, and then its intent. In the other order, a delayed publisher with a new intent could commit the
     * run again.
     */
    void deleteRun(String writer) throws StorageException {
        files.delete(runDirectory(writer));
        files.delete(intentFile(writer));
    }

    void deleteVersion(long number) throws StorageException {
        files.delete(versionFile(number, RECEIPT));
        files.delete(versionFile(number, JSON));
    }

    private String versionFile(long number, String ending) {
        return String.format(Locale.ROOT, "%s/versions/%010d%s", directory, number, ending);
    }

    private String intentFile(String writer) {
        return directory + "/writers/" + writer + JSON;
    }
}
