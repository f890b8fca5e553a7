package dev.jangada.tables.model;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Extends the survey of a table whose bad rows are skipped. It reads on until it has seen a good row, which is usually
 * the first. If there is none, the reader does not fit the table, and the job would succeed with an empty result. Owned
 * by one thread.
 */
public final class GoodRowSearch implements ReadFormat.Survey {
    /** One task searches, and the job waits for it. */
    private static final int MAX_FILES = 1_000;

    private static final int MAX_ROWS_OF_FILE = 100_000;

    /** Opens a reader of all rows, good or bad. */
    public interface Opener {
        TableReader<?> open(InputRange file, String survey) throws IOException;
    }

    /** The bad rows with one kind of problem in one column, and the first of them. */
    private record Cause(long rows, String example) {}

    private final ReadFormat.Survey survey;
    private final List<ListedFile> files;
    private final int count;
    private final Opener opener;
    private final Map<List<Object>, Cause> causes = new LinkedHashMap<>();
    private @Nullable String result;
    private int opened;
    private boolean isOver;
    private boolean isComplete;

    /** Starts a search that follows {@code survey}. Of many files, it takes some from all parts of the list. */
    public GoodRowSearch(ReadFormat.Survey survey, List<ListedFile> all, Opener opener) {
        this.survey = survey;
        this.files = all.stream().filter(file -> file.length() > 0).toList();
        this.count = Math.min(MAX_FILES, files.size());
        this.opener = opener;
        this.isComplete = count == files.size();
    }

    private boolean isSurveying() {
        return result == null && survey.next().isPresent();
    }

    @Override
    public Optional<ListedFile> next() {
        if (isSurveying()) {
            return survey.next();
        }
        return isOver || opened == count
                ? Optional.empty()
                : Optional.of(files.get((int) ((files.size() - 1L) * opened / Math.max(1, count - 1))));
    }

    @Override
    public void read(InputRange file) throws IOException {
        if (isSurveying()) {
            survey.read(file);
            return;
        }
        opened++;
        String notes = surveyed();
        try (TableReader<?> rows = opener.open(file, notes)) {
            for (int read = 0; !isOver && rows.next(); read++) {
                if (!rows.isBad()) {
                    isOver = true;
                } else if (read == MAX_ROWS_OF_FILE) {
                    isComplete = false;
                    break;
                } else {
                    add(rows.problem(), file, rows.position());
                }
            }
        } catch (FormatException e) {
            file.ignore(e);
            isOver = true; // The task that reads this file reports it.
        }
    }

    private void add(RowProblem problem, InputRange file, String position) {
        causes.compute(
                List.of(problem.kind(), problem.column()),
                (key, known) -> known == null
                        ? new Cause(1, "in file " + file.fileName() + ", " + position + ", " + problem.message())
                        : new Cause(known.rows() + 1, known.example()));
    }

    private String surveyed() throws FormatException {
        result = result == null ? survey.result() : result;
        return Objects.requireNonNull(result);
    }

    @Override
    public String result() throws FormatException {
        if (isOver || causes.isEmpty()) {
            return surveyed();
        }
        Cause commonest = causes.values().stream()
                .max(Comparator.comparingLong(Cause::rows))
                .orElseThrow();
        long rows = causes.values().stream().mapToLong(Cause::rows).sum();
        throw new FormatException((isComplete
                        ? "every row of the table"
                        : "every row that was examined, up to " + MAX_ROWS_OF_FILE + " at the start of each file,")
                + " is bad, so skipping bad rows would leave none. The commonest cause, in " + commonest.rows() + " of "
                + rows + ": " + commonest.example() + ". Correct the types or the options of the reader");
    }
}
