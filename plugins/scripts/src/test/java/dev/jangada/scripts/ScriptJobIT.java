package dev.jangada.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.scripts.json.JsonText;
import dev.jangada.testing.LocalResult;
import dev.jangada.testing.LocalRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the engine's side of the protocol, with a package that is written in the shell. */
class ScriptJobIT {
    /** Returns each batch unchanged. The engine's last line is a valid last line of the answer too. */
    private static final String IDENTITY = "tail -n +2 <&3 >&4";

    private static LocalRun job(String process, String nodes) throws IOException {
        ByteSink quoted = new ByteSink(64);
        JsonText.writeString(Utf8.of(process), quoted);
        String plan = """
                {"protocol": 1, "name": "test", "context": null, "command": ["sh", "-c", %s],
                 "nodes": [%s]}
                """.formatted(JsonText.view(quoted), nodes);
        LocalRun run = LocalRun.of(new ScriptJob());
        ScriptPlan.parse(plan.getBytes(StandardCharsets.UTF_8))
                .toArguments(Map.of(), List.of())
                .forEach(run::arg);
        return run;
    }

    private static LocalResult copy(String process) throws IOException {
        return job(process, """
                {"op": "read", "format": "text"},
                {"op": "call", "inputs": [0], "method": "map", "line": "job.sh:7"},
                {"op": "write", "inputs": [1], "format": "text"}
                """).input("a \"b\"\\\t\u0001é\n").run();
    }

    @Test
    void recordsComeBackUnchangedAndTheStandardOutputIsOnlyLogged() throws IOException {
        assertThat(copy("echo '[\"noise\"]'; " + IDENTITY).output()).containsExactly("a \"b\"\\\t\u0001é");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sed '1d;$d' <&3 >&4 | exited before it had sent all of its results",
                "tail -n 1 <&3 >&4 | wrote 0 records, which its last line",
                IDENTITY + "; echo [] >&4 | output after its last line",
                IDENTITY + "; exit 5 | exited with code 5"
            })
    void incompleteAnswerFails(String process, String message) {
        assertThatThrownBy(() -> copy(process)).hasMessageContaining(message);
    }

    @Test
    void errorNamesTheCallAndThePlaceOfTheRecord() {
        assertThatThrownBy(() -> copy("echo '{\"error\": \"bad value\", \"record\": 0}' >&4; exit 1"))
                .hasMessage("map (job.sh:7) failed: bad value (file input-1, offset 0)");
    }

    @Test
    void largePlanAndLargeGroupTravelInPieces() throws IOException {
        String pairs = String.join(",", Collections.nCopies(20_000, "[1.0,\"😀é\"]"));
        List<String> pieces = job(IDENTITY, """
                {"op": "of", "records": [%s]},
                {"op": "call", "inputs": [0], "pairs": true},
                {"op": "group", "inputs": [1]},
                {"op": "write", "inputs": [2], "format": "json"}
                """.formatted(pairs)).run().records(Utf8.class).stream()
                .map(Utf8::toString)
                .toList();
        assertThat(pieces).hasSize(3).allMatch(piece -> piece.startsWith("[1,[\"😀é\","));
        assertThat(pieces.stream().map(piece -> piece.endsWith("],true]"))).containsExactly(true, true, false);
        assertThat(String.join("", pieces).split("😀", -1)).hasSize(20_001);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"op\": \"of\", \"records\": [1], \"line\": \"a:1\"} | the result of of (a:1) is never used",
                "{\"op\": \"discard\", \"inputs\": [0]} | not all earlier nodes",
                "{\"op\": \"x\"}, {\"op\": \"discard\", \"inputs\": [0]} | unknown op 'x'",
                "{\"op\": } | the plan is invalid"
            })
    void invalidPlanIsRefused(String nodes, String message) {
        assertThatThrownBy(() -> job(IDENTITY, nodes).run()).hasMessageContaining(message);
    }
}
