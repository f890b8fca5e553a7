package dev.jangada.tables.csv;

import dev.jangada.api.format.InputRange;
import java.io.IOException;
import java.util.Optional;

/**
 * What a survey knows about the dialects of the CSV files of a table. Each file may have its own. A task guesses it
 * again as the survey did, unless the survey has found the same in all files. Immutable.
 *
 * @param first the guess for the first file with records, which decides the ties in other files
 * @param isShared whether that guess holds for all files
 * @param hasFewFiles whether each file may be read a second time, to {@linkplain TotalRow check its last row}
 */
public record CsvLayouts(Optional<CsvGuess> first, boolean isShared, boolean hasFewFiles) {
    /** This much of each file decides its dialect. A reader fetches as much in one request. */
    public static final int HEAD_BYTES = (256 << 10) - 16;

    /** Returns the guess for a file. */
    public CsvGuess guess(InputRange file, CsvSniffer.Known known, int headBytes) throws IOException {
        return isShared && first.isPresent() ? first.get() : CsvSniffer.guess(file, known, first, headBytes);
    }

    /** Returns the dialect of a guess. */
    public CsvDialect dialect(CsvGuess guess, CsvDialect options) {
        return guess.applyTo(options).with(CsvDialect.Trait.SEEKS_TOTALS, hasFewFiles);
    }

    /** Returns the dialect of the file of a range, and adds the guesses to the summary of the job. */
    public CsvDialect dialectOf(InputRange range, CsvSniffer.Known known) throws IOException {
        CsvGuess guess = guess(range, known, HEAD_BYTES);
        guess.notes(known.options()).forEach(note -> note.addTo(range));
        return dialect(guess, known.options());
    }

    /** Returns a short text without an ampersand. */
    public String encode() {
        return isShared + ":" + hasFewFiles + ":" + first.map(CsvGuess::encode).orElse("");
    }

    /** Reverses {@link #encode}. */
    public static CsvLayouts decode(String text) {
        String[] parts = text.split(":", -1);
        return new CsvLayouts(
                Optional.of(parts[2]).filter(guess -> !guess.isEmpty()).map(CsvGuess::decode),
                Boolean.parseBoolean(parts[0]),
                Boolean.parseBoolean(parts[1]));
    }
}
