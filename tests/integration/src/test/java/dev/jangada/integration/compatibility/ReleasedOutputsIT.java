package dev.jangada.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.jangada.cli.TestTerminal;
import dev.jangada.integration.support.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Compares the JSON that commands print with the {@link Baseline}, and reads the files that each release wrote. */
@ExtendWith(SharedCluster.class)
class ReleasedOutputsIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A word in capitals stands for a path or a job. */
    private static final List<String> JSON_COMMANDS = List.of(
            "plan wordcount INPUT",
            "jobs list",
            "jobs status JOB",
            "jobs watch JOB",
            "jobs counters JOB",
            "jobs explain JOB",
            "jobs logs JOB",
            "status",
            "events",
            "workers list",
            "masters list",
            "uploads list",
            "cluster status --dir CLUSTER",
            "output verify OUTPUT",
            "data list --warehouse WAREHOUSE",
            "data describe pairs --warehouse WAREHOUSE",
            "data get pairs --warehouse WAREHOUSE");

    @TempDir
    private static Path directory;

    private static String printedByRun = "";

    private static String jangada(Object... words) {
        TestTerminal terminal = new TestTerminal(Map.of("JANGADA_MASTERS", SharedCluster.masters()), false);
        int code = terminal.run(Stream.of(words).map(Object::toString).toArray(String[]::new));
        // The status is "degraded" if another test has left a problem on the shared cluster.
        assertThat(code)
                .as("%s: %s", List.of(words), terminal.err())
                .isLessThanOrEqualTo(words[0].equals("status") ? 1 : 0);
        return terminal.out();
    }

    @BeforeAll
    static void writeAnOutputAndADataSet() throws IOException {
        Path input = Files.writeString(directory.resolve("input"), "a b b\n");
        Path files = Files.createDirectory(directory.resolve("files"));
        printedByRun = jangada("run", "wordcount", input, "--output", files.resolve("output"), "--json");
        jangada("run", "wordcount", input, "--output", "data:pairs", "--warehouse", files.resolve("warehouse"));
        Optional<Path> release = Baseline.recording();
        if (release.isPresent()) {
            Installations.copy(files, release.get().resolve("files"));
        }
    }

    @Test
    void filesOfEveryReleaseAreRead() throws IOException {
        for (Path release : Baseline.releases()) {
            Path copy = Installations.copy(release.resolve("files"), directory.resolve(release.getFileName()));
            assertThat(JSON.readTree(jangada("output", "verify", copy.resolve("output"), "--json"))
                            .path("records")
                            .asLong())
                    .isEqualTo(2);
            jangada("data", "verify", "pairs", "--warehouse", copy.resolve("warehouse"));
            assertThat(jangada("data", "get", "pairs", "--warehouse", copy.resolve("warehouse"))
                            .lines())
                    .containsExactlyInAnyOrder("a\t1", "b\t2");
        }
    }

    @Test
    void jsonOfCommandsIsKept() throws Exception {
        List<Descriptor> messages = ProtocolFacts.files().stream()
                .flatMap(file -> file.getMessageTypes().stream())
                .toList();
        Map<String, Object> values = Map.of(
                "JOB", JSON.readTree(printedByRun).path("id").asText(),
                "INPUT", directory.resolve("input"),
                "OUTPUT", directory.resolve("files/output"),
                "WAREHOUSE", directory.resolve("files/warehouse"),
                "CLUSTER", SharedCluster.directory());
        List<String> facts = new ArrayList<>(facts("run", JSON.readTree(printedByRun), messages));
        for (String command : JSON_COMMANDS) {
            String printed = jangada(Stream.of((command + " --json").split(" "))
                    .map(word -> values.getOrDefault(word, word))
                    .toArray());
            facts.addAll(
                    facts(command.replaceFirst(" (--|[A-Z]|pairs|wordcount).*", ""), JSON.readTree(printed), messages));
        }
        Baseline.check("json", facts);
    }

    /** Names the protobuf message that a command prints, whose fields are facts of the protocol, or else its keys. */
    private static List<String> facts(String command, JsonNode printed, List<Descriptor> messages) {
        List<String> facts = new ArrayList<>();
        messages.stream()
                .filter(message -> message.getName().matches(".*(Info|Response)") && isA(printed, message))
                .forEach(message -> facts.add("jangada " + command + ": prints " + message.getFullName()));
        if (facts.isEmpty()) {
            addKeys("jangada " + command + ": ", printed, facts);
        }
        return facts;
    }

    private static boolean isA(JsonNode printed, Descriptor message) {
        List<FieldDescriptor> fields = message.getFields();
        return printed.isObject()
                && fields.stream().allMatch(field -> field.hasPresence() || printed.has(field.getJsonName()))
                && fields.stream()
                                .filter(field -> printed.has(field.getJsonName()))
                                .count()
                        == printed.size();
    }

    private static void addKeys(String path, JsonNode node, List<String> facts) {
        facts.add(path + (path.endsWith(" ") ? "." : "") + " is "
                + node.getNodeType().name().toLowerCase(Locale.ROOT));
        if (node.isArray()) {
            node.forEach(element -> addKeys(path + "[]", element, facts));
        } else if (!path.endsWith(".counters")) { // Which counters a job has depends on its run.
            node.properties().forEach(field -> addKeys(path + "." + field.getKey(), field.getValue(), facts));
        }
    }
}
