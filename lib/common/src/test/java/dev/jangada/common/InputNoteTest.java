package dev.jangada.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class InputNoteTest {

    @Test
    void noteIsFoundAmongCounters() {
        InputNote note = new InputNote(InputNote.Kind.MISSING_VALUE, "n", "NA");

        assertThat(InputNote.in(Map.of("map.input.records", 3L, note.counter(), 2L)))
                .containsExactly(note);
        assertThat(note.sentence()).isEqualTo("'NA' is a missing value in 'n'");
    }

    @Test
    void counterOfAnyNoteIsOneShortLine() {
        for (InputNote.Kind kind : InputNote.Kind.values()) {
            InputNote note = new InputNote(kind, "a | \n".repeat(100), "\uD83D\uDE00".repeat(100));

            assertThat(note.counter()).hasSizeLessThanOrEqualTo(200).doesNotContain("\n");
            assertThat(InputNote.in(Map.of(note.counter(), 1L)))
                    .extracting(InputNote::counter)
                    .containsExactly(note.counter());
        }
    }
}
