package dev.jangada.storage.support;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Principal;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.RegularFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes {@code _manifest}. The encoding is deterministic and contains no time or host name. */
public final class ManifestJson {

    private static final String REMEDY = "run the job again";
    private static final JsonFile<Fields> FILE = new JsonFile<>(Fields.class, JsonFile.Style.INDENTED, REMEDY)
            .alsoReading(new JsonFile<>(Earlier.class, JsonFile.Style.INDENTED, REMEDY), Earlier::migrate);

    private record Fields(
            String cluster,
            String incarnation,
            String job,
            String owner,
            String definition,
            long records,
            long bytes,
            List<Manifest.Table> tables,
            List<PartSummary> parts) {}

    /** The earlier layout, which also has the number 1. */
    private record Earlier(
            String cluster,
            String incarnation,
            String job,
            String owner,
            String definition,
            long records,
            long bytes,
            List<PartSummary> parts) {
        Fields migrate() {
            return new Fields(cluster, incarnation, job, owner, definition, records, bytes, List.of(), parts);
        }
    }

    private ManifestJson() {}

    /** Returns the bytes of the file. */
    public static byte[] encode(Manifest manifest) {
        JobIdentity job = manifest.owner();
        return FILE.encode(new Fields(
                job.cluster(),
                job.incarnation(),
                job.job(),
                job.principal().name(),
                manifest.definition(),
                manifest.records(),
                manifest.bytes(),
                manifest.tables(),
                manifest.parts()));
    }

    /** Reads a manifest from a file or a {@link ManifestDirectory}, and {@linkplain #decode decodes} it. */
    public static Manifest read(Path path) throws IOException {
        return decode(
                Files.isDirectory(path) ? ManifestDirectory.read(path) : RegularFiles.read(path), path.toString());
    }

    /**
     * Decodes a manifest. Attempt numbers are not stored, so they are 0 in the result.
     *
     * @throws StorageException if the bytes are not exactly what a publisher writes
     */
    public static Manifest decode(byte[] bytes, String file) throws StorageException {
        Fields fields = FILE.decode(bytes, file);
        JobIdentity job = new JobIdentity(
                fields.cluster(), fields.incarnation(), fields.job(), new Principal(fields.owner(), false));
        try {
            Manifest manifest = new Manifest(job, fields.definition(), fields.parts(), fields.tables());
            if (manifest.records() != fields.records() || manifest.bytes() != fields.bytes()) {
                throw FILE.damaged(file, "its totals do not match its parts", null);
            }
            return manifest;
        } catch (IllegalArgumentException e) {
            throw FILE.damaged(file, e.getMessage(), e);
        }
    }

    /** Returns the job named by the manifest in a directory, or empty if there is no Jangada manifest. */
    public static Optional<JobIdentity> ownerOf(Path directory) throws IOException {
        Path path = directory.resolve(OutputArea.MANIFEST);
        if (Files.isDirectory(path)) {
            try {
                return ownerOf(ManifestDirectory.read(path));
            } catch (StorageException | NoSuchFileException e) {
                return Optional.empty(); // It is damaged, or a publisher has just moved it.
            }
        }
        Optional<InputStream> file = RegularFiles.openIfPresent(path);
        return file.isEmpty() ? Optional.empty() : owner(file.get());
    }

    /**
     * Returns the job named by a manifest, or empty if another program wrote it. Unlike {@link #decode}, this validates
     * nothing else.
     */
    public static Optional<JobIdentity> ownerOf(byte[] manifest) {
        try {
            return owner(new ByteArrayInputStream(manifest));
        } catch (IOException e) {
            return Optional.empty(); // The bytes are not in a valid JSON encoding.
        }
    }

    /** Reads and closes a stream. The parts are skipped, because there can be very many. */
    private static Optional<JobIdentity> owner(InputStream bytes) throws IOException {
        try (bytes;
                JsonParser json = JsonFile.JSON.createParser(bytes)) {
            json.nextToken();
            return Optional.of((JobIdentity) JsonMapper.read(JobIdentity.class, json, false));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
