package dev.jangada.iceberg.catalog;

import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/** Reads the file {@code NAME.properties} of a catalog. It may hold a token, so the sandbox hides its directory. */
public final class CatalogSettings {
    /** Names the directory of these files. */
    public static final String VARIABLE = "JANGADA_CATALOG_DIR";

    /** The same for a program that runs its jobs embedded. It takes precedence. */
    public static final String PROPERTY = "jangada.catalog.dir";

    private CatalogSettings() {}

    public static Path directory() {
        String named = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
        return (named.isEmpty() ? Path.of(System.getProperty("user.home"), ".jangada", "catalogs") : Path.of(named))
                .toAbsolutePath();
    }

    static Map<String, String> read(String catalog) throws StorageException {
        Path file = directory().resolve(catalog + ".properties");
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            properties.load(in);
        } catch (NoSuchFileException e) {
            throw StorageException.permanent(
                    "There is no catalog '" + catalog + "': create " + file + " on each"
                            + " worker, with the line uri=URL for a REST catalog, or warehouse=DIRECTORY for one without a"
                            + " server.",
                    e);
        } catch (IOException | IllegalArgumentException e) {
            throw StorageException.permanent("Cannot read " + file + ": " + e + ".", e);
        }
        Map<String, String> settings = new HashMap<>();
        properties
                .stringPropertyNames()
                .forEach(name -> settings.put(name, properties.getProperty(name).strip()));
        String warehouse = settings.getOrDefault("warehouse", "");
        boolean isValid = settings.containsKey("uri")
                ? settings.getOrDefault("uri", "").matches("https?://.+")
                : warehouse.matches("(/|[A-Za-z][A-Za-z0-9+.-]*:[/\\\\]).*");
        if (!isValid) {
            throw StorageException.permanent(file + " needs uri with the HTTP address of a REST catalog, or else"
                    + " warehouse with an absolute path or a URI. Other kinds of catalog are not supported.");
        }
        return settings;
    }
}
