package dev.jangada.data;

import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.JsonFile;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The {@link Pack packs} of one data set. Each has a second file with the tables of its small runs, so that those can
 * be deleted while the versions stay. Thread-safe.
 */
final class History {
    static final String DIRECTORY = "history";

    private static final Pattern PACK_FILE = Pattern.compile("[0-9]{10,18}\\.json");
    private static final JsonFile<Tables> TABLES =
            new JsonFile<>(Tables.class, JsonFile.Style.CHECKSUMMED, VersionFile.REMEDY);

    private final String directory;
    private final MetadataStore files;

    /** A copy of one part of a run. */
    record Table(String run, String name, String base64) {
        Table(String run, String name, byte[] bytes) {
            this(run, name, Base64.getEncoder().encodeToString(bytes));
        }
    }

    private record Tables(List<Table> tables) {}

    History(String dataSetDirectory, MetadataStore files) {
        this.directory = dataSetDirectory + "/" + DIRECTORY;
        this.files = files;
    }

    /** Returns the first number of each pack's range, oldest first. */
    List<Long> starts() throws StorageException {
        return files.names(directory).stream()
                .filter(PACK_FILE.asMatchPredicate())
                .map(file -> Long.parseLong(file.substring(0, file.indexOf('.'))))
                .sorted()
                .toList();
    }

    /** Returns the pack whose range includes a number. */
    Optional<Pack> read(long number) throws StorageException {
        Optional<byte[]> bytes = files.read(packFile(number));
        return bytes.isEmpty() ? Optional.empty() : Optional.of(Pack.decode(bytes.get(), packFile(number)));
    }

    /** Returns the copy of a part that the version with this number lists, or empty if there is none. */
    Optional<byte[]> table(long number, String run, String name) throws StorageException {
        Optional<byte[]> bytes = files.read(tablesFile(number));
        if (bytes.isEmpty()) {
            return Optional.empty();
        }
        return TABLES.decode(bytes.get(), tablesFile(number)).tables().stream()
                .filter(table -> table.run().equals(run) && table.name().equals(name))
                .findFirst()
                .map(table -> Base64.getDecoder().decode(table.base64()));
    }

    /** Stores the tables and then the pack, because the pack permits any writer to delete the originals. */
    void create(Pack pack, List<Table> tables) throws StorageException {
        if (!tables.isEmpty()) {
            files.create(tablesFile(pack.start()), TABLES.encode(new Tables(tables)));
        }
        files.create(packFile(pack.start()), pack.encode());
    }

    /** Returns whether a packed version has committed the run of a writer. It may read all packs. */
    boolean hasRunOf(String writer) throws StorageException {
        for (long start : starts().reversed()) {
            if (read(start).stream().flatMap(pack -> pack.versions().stream()).anyMatch(each -> each.hasRun(writer))) {
                return true;
            }
        }
        return false;
    }

    void deleteTables(long start) throws StorageException {
        files.delete(tablesFile(start));
    }

    void delete(long start) throws StorageException {
        files.delete(packFile(start));
    }

    String packFile(long number) {
        return file(number, "json");
    }

    private String tablesFile(long number) {
        return file(number, "tables");
    }

    private String file(long number, String ending) {
        return String.format(Locale.ROOT, "%s/%010d.%s", directory, Pack.startOf(number), ending);
    }
}
