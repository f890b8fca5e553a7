package dev.jangada.storage.local;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;

/**
 * The content of {@code owner.json}, which names the job that a staging directory belongs to.
 *
 * @param output the output path as the user gave it
 * @param name the last component of the output path; the staging directory's own name may be truncated
 * @param job the job
 */
record StagingOwner(String output, String name, JobIdentity job) {

    private static final JsonFactory JSON = new JsonFactory();

    static StagingOwner of(OutputLayout layout) {
        return new StagingOwner(
                layout.displayAs(), layout.output().getFileName().toString(), layout.job());
    }

    void write(Path file) throws IOException {
        try (OutputStream bytes = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
                JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject();
            json.writeStringField("output", output);
            json.writeStringField("name", name);
            ManifestJson.writeIdentity(json, job);
            json.writeEndObject();
        }
    }

    /** Reads the file. Returns empty if it is missing or invalid, as in staging directories of the first release. */
    static Optional<StagingOwner> read(Path file) throws IOException {
        Map<String, String> texts = ManifestJson.texts(file);
        String output = texts.get("output");
        String name = texts.get("name");
        return output == null || name == null || !isPlain(name)
                ? Optional.empty()
                : ManifestJson.owner(texts).map(job -> new StagingOwner(output, name, job));
    }

    /** Checks that the name is a single path component, because an old output is restored under it. */
    private static boolean isPlain(String name) {
        return !name.isEmpty() && !name.contains("/") && !name.equals(".") && !name.equals("..");
    }
}
