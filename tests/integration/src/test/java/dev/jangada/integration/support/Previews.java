package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.chaos.junit.JangadaCluster;
import java.util.List;
import java.util.stream.IntStream;

/** Compares the previews of the console with the command line. */
public final class Previews {
    private Previews() {}

    /** Returns the preview of a job's output. A worker starts a process for it, and may be slow to answer. */
    public static JsonNode fetch(JangadaCluster cluster, String job) {
        OperatorSession operator = new OperatorSession(cluster);
        return OperatorSession.soon()
                .until(
                        () -> operator.json(cluster.leader(), "/v1/jobs/" + job + "/output"),
                        answer -> !answer.path("code").asText().equals("OVERLOADED"));
    }

    /** Asserts that the tables of a preview have the rows that {@code jangada cat} has printed, except for quotes. */
    public static void assertShows(JsonNode preview, String printed) {
        List<String> shown = preview.path("tables")
                .valueStream()
                .flatMap(table -> table.path("rows").valueStream().map(row -> line(table.path("columns"), row)))
                .toList();
        assertThat(shown)
                .as(preview.toString())
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(printed.replace(":null", ":(missing)")
                        .replace("\"", "")
                        .lines()
                        .filter(line -> line.startsWith("{"))
                        .toList());
    }

    private static String line(JsonNode columns, JsonNode row) {
        List<Integer> missing =
                row.path("missing").valueStream().map(JsonNode::asInt).toList();
        List<String> members = IntStream.range(0, columns.size())
                .mapToObj(at -> columns.get(at).asText() + ":"
                        + (missing.contains(at)
                                ? "(missing)"
                                : row.path("cells").get(at).asText()))
                .toList();
        return "{" + String.join(",", members) + "}";
    }
}
