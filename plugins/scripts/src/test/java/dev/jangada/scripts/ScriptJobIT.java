package dev.jangada.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.scripts.json.JsonStrings;
import dev.jangada.testing.LocalResult;
import dev.jangada.testing.LocalRun;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the engine's side of the protocol, with a package that is written in the shell. */
class ScriptJobIT {
    /** One batch with the record "ab". */
    private static final String BATCH = "printf 'B\\0\\0\\0\\12\\0\\0\\0\\1\\0\\0\\0\\2ab' >&4; ";

    private static final String END = "printf 'E\\0\\0\\0\\13{\"count\":1}' >&4; ";
    private static final String READ = "cat <&3 >/dev/null";

    private static LocalRun job(String process, String nodes) {
        ByteSink quoted = new ByteSink(64);
        JsonStrings.writeString(Utf8.of(process), quoted);
        String plan = """
                {"protocol": 2, "name": "test", "context": {}, "command": ["sh", "-c", %s],
                 "nodes": [%s]}
                """.formatted(JsonStrings.view(quoted), nodes);
        LocalRun run = LocalRun.of(new ScriptJob());
        ScriptPlan.parse(plan.getBytes(StandardCharsets.UTF_8))
                .toArguments(Map.of(), List.of(), List.of())
                .forEach(run::arg);
        return run;
    }

    private static LocalResult call(String process) {
        return job(process, """
                {"op": "read", "format": "text"},
                {"op": "call", "inputs": [0], "functions": 0, "code": "0", "method": "map", "line": "job.sh:7"},
                {"op": "write", "inputs": [1], "format": "text"}
                """).input("a\n").run();
    }

    @Test
    void recordsAreWrittenAndTheStandardOutputIsOnlyLogged() {
        assertThat(call("echo noise; " + BATCH + END + READ).output()).containsExactly("ab");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                BATCH + "true | exited before it had",
                END + READ + " | wrote 0 records, which its last frame",
                BATCH + END + BATCH + READ + " | output after its last frame",
                BATCH + END + READ + "; exit 5 | exited with code 5",
                "printf 'B\\177\\0\\0\\0' >&4 | more than 64 MiB"
            })
    void incompleteAnswerFails(String process, String message) {
        assertThatThrownBy(() -> call(process)).hasMessageContaining(message);
    }

    @Test
    void errorNamesTheCall() {
        assertThatThrownBy(() -> call("printf 'E\\0\\0\\0\\17{\"error\":\"bad\"}' >&4; exit 1"))
                .hasMessage("map (job.sh:7) failed: bad");
    }

    @Test
    void framesAreFoundWhereverTheBlocksEnd() {
        ByteSink bytes = new ByteSink(64);
        Frames.write('B', bytes, Frames.list(List.of(Utf8.of("first"), Utf8.of(""), Utf8.of("third"))));
        Frames.write('A', bytes);
        for (int size = 1; size <= bytes.length(); size++) {
            List<String> seen = new ArrayList<>();
            Frames frames = new Frames((letter, payload) -> {
                seen.add(letter.toString());
                if (payload.length > 0) {
                    Frames.forEach(payload, record -> seen.add(record.toString()));
                }
            });
            for (int at = 0; at < bytes.length(); at += size) {
                frames.accept(Arrays.copyOfRange(bytes.bytes(), at, Math.min(bytes.length(), at + size)));
            }
            assertThat(seen).containsExactly("B", "first", "", "third", "A");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"op\": \"discard\", \"inputs\": [0]} | not all earlier nodes",
                "{\"op\": \"x\"}, {\"op\": \"discard\", \"inputs\": [0]} | unknown op 'x'",
                "{\"op\": } | the plan is invalid"
            })
    void invalidPlanIsRefused(String nodes, String message) {
        assertThatThrownBy(() -> job(READ, nodes).run()).hasMessageContaining(message);
    }
}
