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
 * Names the job that a staging directory belongs to, in a file in it.
 *
 * @param output the output as the job was given it
 * @param name the last name of the output's path, since that of the staging directory may have been cut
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

    /** The owner that a file names; empty if it does not, as in staging directories of the first release. */
    static Optional<StagingOwner> read(Path file) throws IOException {
        Map<String, String> texts = ManifestJson.texts(file);
        String output = texts.get("output");
        String name = texts.get("name");
        return output == null || name == null || !isPlain(name)
                ? Optional.empty()
                : ManifestJson.owner(texts).map(job -> new StagingOwner(output, name, job));
    }

    /** An old output goes back to this name beside the staging directory, so it leads nowhere else. */
    private static boolean isPlain(String name) {
        return !name.isEmpty() && !name.contains("/") && !name.equals(".") && !name.equals("..");
    }
}
