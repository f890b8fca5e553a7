package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.text.Utf8;
import dev.jangada.tables.model.RowProblem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Passes the fields of the first rows of a file to a survey. Owned by one thread. */
public final class CsvSample implements FieldSplitter.Fields {
    private final CsvDialect dialect;
    private final RecordScanner scanner;
    private final FieldSplitter splitter;
    private final Header header;
    private final RowFilter filter;
    private final List<String> texts = new ArrayList<>();
    private final BitSet quoted = new BitSet();
    private @Nullable RowProblem problem;

    /** Reads the header of a file. */
    public CsvSample(CsvDialect dialect, InputRange file) throws IOException {
        this.dialect = dialect;
        this.scanner = new RecordScanner(dialect, file);
        this.splitter = new FieldSplitter(dialect);
        this.header = Header.read(dialect, scanner, splitter);
        this.filter = new RowFilter(dialect, file, scanner, header.columns().size());
    }

    /** Returns the names of the columns. A file without records has none. */
    public List<String> columns() {
        return header.columns();
    }

    /** Moves to the next row, which may be bad. Returns false at the end of the file. */
    public boolean next() throws IOException {
        while (filter.next(Long.MAX_VALUE)) {
            String error = scanner.syntaxError();
            problem = error == null ? filter.problem() : RowProblem.of(error);
            if (problem == null) {
                split();
            }
            if (problem == null || problem.kind() != RowProblem.Kind.REPEATED_HEADER || !dialect.skipsRepeats()) {
                return true;
            }
        }
        return false;
    }

    private void split() {
        texts.clear();
        quoted.clear();
        splitter.split(scanner.record(), this);
        int width = columns().size();
        boolean fits = texts.size() == width
                || (dialect.allowsWidth(texts.size(), width)
                        && texts.stream().skip(width).allMatch(String::isBlank));
        if (!fits) {
            problem = new RowProblem(
                    RowProblem.Kind.FIELD_COUNT, "the row has " + texts.size() + " fields instead of " + width, "");
        } else if (header.mayBeRepeatedBy(texts.get(0)) && header.isRepeatedBy(scanner.record(), splitter)) {
            problem = new RowProblem(RowProblem.Kind.REPEATED_HEADER, "the row repeats the header", "");
        }
    }

    @Override
    public void accept(int index, Utf8 text, boolean isQuoted) {
        texts.add(text.toString(UTF_8));
        quoted.set(index, isQuoted);
    }

    /** Returns why the current row is bad, or empty if it is good. */
    public Optional<RowProblem> problem() {
        return Optional.ofNullable(problem);
    }

    /** Returns a field of a good row, or an empty string for a missing value. */
    public String text(int column) {
        String text = column < texts.size() ? texts.get(column) : "";
        return dialect.notation().isNull(columns().get(column), text) ? "" : text;
    }

    /** Returns whether a job has marked a field as text, by quotes that it would not need otherwise. */
    public boolean isMarkedAsText(int column) {
        // In a file of one column, an empty field in quotes also stands for a missing number or date.
        return dialect.has(CsvDialect.Trait.VERBATIM)
                && quoted.get(column)
                && (columns().size() > 1 || !text(column).isEmpty());
    }

    /** Returns whether a job has written the file. */
    public boolean isWritten() {
        return dialect.has(CsvDialect.Trait.VERBATIM);
    }

    /** Returns the offset of the current row. */
    public long offset() {
        return scanner.offset();
    }
}
