package dev.jangada.chaos.docker;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Writes {@code scenarios.json}, a machine-readable list of the verification scenarios that a run has covered. */
public final class ScenarioFile {
    private ScenarioFile() {}

    /**
     * Writes the file into {@code directory}.
     *
     * @param hasHeld whether all checks passed
     * @param played how often each scenario was run, by id
     */
    public static void write(Path directory, long seed, boolean hasHeld, Map<String, Integer> played)
            throws IOException {
        ObjectMapper json = new ObjectMapper();
        ObjectNode root = json.createObjectNode();
        root.put("seed", seed);
        root.put("held", hasHeld);
        ObjectNode scenarios = root.putObject("scenarios");
        played.forEach(scenarios::put);
        Files.createDirectories(directory);
        json.writerWithDefaultPrettyPrinter()
                .writeValue(directory.resolve("scenarios.json").toFile(), root);
    }
}
