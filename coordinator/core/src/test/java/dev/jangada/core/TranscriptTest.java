package dev.jangada.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.lifecycle.Transitions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every transcript. {@code -Dtranscripts.update=true} rewrites them with the actual output, for review. */
class TranscriptTest {
    private static final boolean UPDATE = Boolean.getBoolean("transcripts.update");

    private static final Map<Path, Played> PLAYED = new HashMap<>();

    private record Played(String said, Set<String> edges) {}

    /** Runs the transcripts once for both tests. */
    private static Played play(Path transcript) {
        return PLAYED.computeIfAbsent(transcript, file -> {
            Set<String> edges = new LinkedHashSet<>();
            return new Played(
                    new TranscriptRunner(edge -> edges.add(edge.toString())).play(Transcripts.read(file)), edges);
        });
    }

    static List<Path> transcripts() {
        return Transcripts.all();
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void outputMatchesTheTranscript(Path file) throws IOException {
        String expected = Transcripts.read(file);
        String actual = play(file).said();
        if (UPDATE) {
            Files.writeString(file, actual);
        }
        assertThat(actual)
                .as("%s; rewrite it with -Dtranscripts.update=true and review the difference", file)
                .isEqualTo(UPDATE ? actual : expected);
    }

    @Test
    void transcriptsTakeEveryTransition() {
        Set<String> taken = new LinkedHashSet<>();
        for (Path file : Transcripts.all()) {
            taken.addAll(play(file).edges());
        }
        for (Transitions<?> table : Transitions.all()) {
            for (Transitions.Edge<?> edge : table.edges()) {
                assertThat(taken).as("no transcript takes this transition").contains(edge.toString());
            }
        }
    }
}
