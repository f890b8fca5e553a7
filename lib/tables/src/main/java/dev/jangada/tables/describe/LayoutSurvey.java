package dev.jangada.tables.describe;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvGuess;
import dev.jangada.tables.csv.CsvLayouts;
import dev.jangada.tables.csv.CsvSniffer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the dialects of the CSV files of a table, for rows and for record classes alike. Owned by one thread. */
public final class LayoutSurvey {
    private static final int FEW_FILES = 8;
    private static final int MAX_HEAD_BYTES = 16 << 20;

    private final TableOptions options;
    private final WrittenTypes written;
    private final Set<String> wanted;
    private final int files;
    private Optional<CsvGuess> first = Optional.empty();
    private int agreeing;
    private boolean isRecorded;

    /**
     * Starts a survey.
     *
     * @param wanted the normalized names of the components of a record class, or none
     */
    public LayoutSurvey(TableOptions options, List<ListedFile> all, Set<String> wanted) {
        List<ListedFile> filled = all.stream().filter(file -> file.length() > 0).toList();
        this.options = options;
        this.written = new WrittenTypes(filled);
        this.wanted = wanted;
        this.files = filled.size();
    }

    /**
     * Returns the dialect of a file.
     *
     * @param implied the options, with the separator that the extension implies
     * @throws FormatException if the file has several readings
     */
    public CsvDialect add(InputRange file, CsvDialect implied) throws IOException {
        TableOptions known = written.withLayout(options, implied);
        // Tasks repeat the guess for one of several files, so it must not cost more than their first request.
        long headBytes = files == 1 ? options.typing().sampleBytes() : 0;
        CsvGuess guess = CsvSniffer.guess(
                file,
                new CsvSniffer.Known(known.csv(), known.given(), wanted),
                first,
                Math.clamp(headBytes, CsvLayouts.HEAD_BYTES, MAX_HEAD_BYTES));
        CsvDialect dialect = result().dialect(guess, implied);
        if (first.isEmpty() && (guess.headerHash() != 0 || !dialect.columns().isEmpty())) {
            first = Optional.of(guess);
        }
        agreeing += first.equals(Optional.of(guess)) ? 1 : 0;
        isRecorded = known.csv().has(CsvDialect.Trait.VERBATIM);
        return dialect;
    }

    public CsvLayouts result() {
        return new CsvLayouts(first, isRecorded || agreeing == files, files <= FEW_FILES);
    }
}
