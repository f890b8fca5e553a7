package dev.jangada.storage.support;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Principal;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.RegularFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes {@code _manifest.json}. The encoding is deterministic and contains no time or host name. */
public final class ManifestJson {

    /** The format without a cluster incarnation. */
    private static final int FIRST_FORMAT = 1;

    /** The format without an owner. */
    private static final int SECOND_FORMAT = 2;

    private static final int FORMAT = 3;
    private static final JsonFactory JSON = new JsonFactory();

    private ManifestJson() {}

    /** Returns the bytes of the file, which end with a newline. */
    public static byte[] encode(Manifest manifest) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter();
        printer.indentObjectsWith(indenter);
        printer.indentArraysWith(indenter);
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.setPrettyPrinter(printer);
            json.writeStartObject();
            json.writeNumberField("format", format(manifest.owner()));
            writeIdentity(json, manifest.owner());
            json.writeStringField("definition", manifest.definition());
            json.writeNumberField("records", manifest.records());
            json.writeNumberField("bytes", manifest.bytes());
            json.writeArrayFieldStart("parts");
            for (PartSummary part : manifest.parts()) {
                writePart(json, part);
            }
            json.writeEndArray();
            json.writeEndObject();
            json.writeRaw('\n');
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory cannot fail", e);
        }
        return bytes.toByteArray();
    }

    private static int format(JobIdentity job) {
        if (!job.principal().name().isEmpty()) {
            return FORMAT;
        }
        return job.incarnation().isEmpty() ? FIRST_FORMAT : SECOND_FORMAT;
    }

    private static void writePart(JsonGenerator json, PartSummary part) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", part.name());
        json.writeNumberField("records", part.records());
        json.writeNumberField("bytes", part.bytes());
        json.writeStringField("crc32c", HexFormat.of().toHexDigits(part.crc32c()));
        json.writeEndObject();
    }

    /** Reads a manifest file and {@linkplain #decode decodes} it. */
    public static Manifest read(Path file) throws IOException {
        return decode(RegularFiles.read(file), file.toString());
    }

    /**
     * Decodes a manifest. Attempt numbers are not stored, so they are 0 in the result.
     *
     * @throws StorageException if the bytes are not exactly what {@link #encode} produces
     */
    public static Manifest decode(byte[] bytes, String file) throws StorageException {
        try (JsonParser json = JSON.createParser(bytes)) {
            Manifest manifest = manifest(json);
            if (Arrays.equals(encode(manifest), bytes)) {
                return manifest;
            }
        } catch (IOException | IllegalArgumentException e) {
            throw damaged(file, e);
        }
        throw damaged(file, null);
    }

    private static StorageException damaged(String file, @Nullable Exception cause) {
        return StorageException.permanent(
                file + " is damaged, or was written by another version of Jangada; run the job again.", cause);
    }

    private static Manifest manifest(JsonParser json) throws IOException {
        String cluster = "";
        String incarnation = "";
        String job = "";
        String owner = "";
        String definition = "";
        List<PartSummary> parts = new ArrayList<>();
        json.nextToken();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "cluster" -> cluster = json.getText();
                case "incarnation" -> incarnation = json.getText();
                case "job" -> job = json.getText();
                case "owner" -> owner = json.getText();
                case "definition" -> definition = json.getText();
                case "parts" -> {
                    while (json.nextToken() == JsonToken.START_OBJECT) {
                        parts.add(part(json));
                    }
                }
                default -> json.skipChildren();
            }
        }
        return new Manifest(new JobIdentity(cluster, incarnation, job, new Principal(owner, false)), definition, parts);
    }

    private static PartSummary part(JsonParser json) throws IOException {
        String name = "";
        long records = 0;
        long bytes = 0;
        int crc32c = 0;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "name" -> name = json.getText();
                case "records" -> records = json.getLongValue();
                case "bytes" -> bytes = json.getLongValue();
                case "crc32c" -> crc32c = HexFormat.fromHexDigits(json.getText());
                default -> json.skipChildren();
            }
        }
        return new PartSummary(name, 0, records, bytes, crc32c);
    }

    /** Returns the job named by the manifest in a directory, or empty if there is no Jangada manifest. */
    public static Optional<JobIdentity> ownerOf(Path directory) throws IOException {
        return owner(texts(directory.resolve(OutputArea.MANIFEST)));
    }

    /**
     * Returns the job named by a manifest, or empty if another program wrote it. Unlike {@link #decode}, this validates
     * nothing else.
     */
    public static Optional<JobIdentity> ownerOf(byte[] manifest) {
        try {
            return owner(texts(new ByteArrayInputStream(manifest)));
        } catch (IOException e) {
            return Optional.empty(); // The bytes are not in a valid JSON encoding.
        }
    }

    /** Writes a job's identity as fields of the current object. */
    public static void writeIdentity(JsonGenerator json, JobIdentity job) throws IOException {
        json.writeStringField("cluster", job.cluster());
        if (!job.incarnation().isEmpty()) {
            json.writeStringField("incarnation", job.incarnation());
        }
        json.writeStringField("job", job.job());
        if (!job.principal().name().isEmpty()) {
            json.writeStringField("owner", job.principal().name());
        }
    }

    /** Reads the fields that {@link #writeIdentity} wrote. */
    public static Optional<JobIdentity> owner(Map<String, String> texts) {
        String cluster = texts.get("cluster");
        String job = texts.get("job");
        return cluster == null || job == null
                ? Optional.empty()
                : Optional.of(new JobIdentity(
                        cluster,
                        texts.getOrDefault("incarnation", ""),
                        job,
                        new Principal(texts.getOrDefault("owner", ""), false)));
    }

    /**
     * Returns the string fields of the JSON object in a file. The map is empty if the file is missing or is not a JSON
     * object.
     */
    public static Map<String, String> texts(Path file) throws IOException {
        if (RegularFiles.isSpecial(file) || isDirectoryOrBelowFile(file)) {
            return Map.of();
        }
        try (InputStream bytes = Files.newInputStream(file)) {
            return texts(bytes);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return Map.of();
        }
    }

    private static Map<String, String> texts(InputStream bytes) throws IOException {
        Map<String, String> texts = new HashMap<>();
        try (JsonParser json = JSON.createParser(bytes)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return Map.of();
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String field = json.currentName();
                if (json.nextToken() == JsonToken.VALUE_STRING) {
                    texts.put(field, json.getText());
                } else {
                    json.skipChildren();
                }
            }
            return texts;
        } catch (JsonProcessingException e) {
            return Map.of();
        }
    }

    /** Detects local paths whose read error would be indistinguishable from a disk failure. */
    private static boolean isDirectoryOrBelowFile(Path file) {
        Path parent = file.getParent();
        return parent != null
                && file.getFileSystem() == FileSystems.getDefault()
                && (Files.isDirectory(file) || Files.isRegularFile(parent) || RegularFiles.isSpecial(parent));
    }
}
