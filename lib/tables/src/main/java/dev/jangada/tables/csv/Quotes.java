package dev.jangada.tables.csv;

import dev.jangada.api.text.Utf8;
import dev.jangada.tables.csv.CsvDialect.Quoting;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Counts how well the head of a file fits one meaning of its quotes, and chooses the best. Owned by one thread. */
final class Quotes implements FieldSplitter.Fields {
    private final Map<Integer, Integer> widths = new HashMap<>();
    private int records;
    private int malformed;

    /** The fields that start and end with a quote which the dialect takes for text. */
    private int enclosed;

    /** Whether the last record opens a quote that it does not close. */
    private boolean endsOpen;

    private Quotes(CsvHead head, CsvDialect dialect, boolean readsAll) throws IOException {
        FieldSplitter splitter = new FieldSplitter(dialect);
        boolean isClosed = head.scan(dialect, scanner -> {
            if (!RowFilter.isEmpty(scanner.record(), dialect)) {
                records++;
                endsOpen = false;
                if (scanner.syntaxError() == null) {
                    widths.merge(splitter.split(scanner.record(), this), 1, Integer::sum);
                } else {
                    malformed++;
                }
            }
            return readsAll || !CsvHead.isPastFirstLines(records, scanner);
        });
        // A head that is cut may end in a quoted field, but a short one is more likely to have a stray quote.
        if (!isClosed && (head.isWhole() || dialect.separator() == '\t')) {
            records++;
            malformed++;
        }
    }

    /**
     * Returns a dialect with the quoting that fits best. A file that fits RFC 4180 keeps it, unless backslashes are
     * {@code likely} and fit as well.
     *
     * @param readsAll whether to examine the whole head, and not only its first lines
     */
    static CsvDialect choose(CsvHead head, CsvDialect dialect, Quoting likely, boolean readsAll) throws IOException {
        CsvDialect standard = dialect.with(Quoting.DOUBLED);
        boolean prefersBackslashes = likely == Quoting.BACKSLASH && dialect.allowsBackslashes();
        boolean hasBackslashes = dialect.allowsBackslashes() && head.hasBackslashBeforeQuote(readsAll);
        boolean examinesAll = readsAll && (hasBackslashes || dialect.separator() == '\t');
        if (!(examinesAll ? head.has('"') : head.hasNearStart('"'))) {
            return prefersBackslashes ? dialect.with(likely) : standard;
        }
        Quotes doubled = new Quotes(head, standard, examinesAll);
        if (hasBackslashes || prefersBackslashes) {
            int misfits = new Quotes(head, dialect.with(Quoting.BACKSLASH), examinesAll).misfits();
            if (misfits < doubled.misfits()
                    || (misfits == doubled.misfits() && prefersBackslashes && !hasDoubledQuote(head, standard))) {
                return dialect.with(Quoting.BACKSLASH);
            }
        }
        if (doubled.malformed == 0) {
            return standard;
        }
        Quotes none = new Quotes(head, dialect.with(Quoting.NONE), readsAll);
        boolean fits = none.misfits() <= doubled.misfits() - doubled.malformed;
        // Files with tabs rarely quote. In others, a stray quote beside quoted fields, or at the end, is damage.
        boolean isPlausible = dialect.separator() == '\t'
                ? 2 * none.enclosed < none.records
                : none.enclosed == 0 && !(none.endsOpen && head.isWhole());
        return fits && isPlausible ? dialect.with(Quoting.NONE) : standard;
    }

    private static boolean hasDoubledQuote(CsvHead head, CsvDialect standard) throws IOException {
        return head.firstLines(standard).stream()
                .anyMatch(line -> line.fields().stream().anyMatch(field -> field.contains("\"")));
    }

    private int misfits() {
        return records - widths.values().stream().max(Integer::compare).orElse(0);
    }

    @Override
    public void accept(int index, Utf8 text, boolean isQuoted) {
        if (!isQuoted && !text.isEmpty() && text.byteAt(0) == '"') {
            int last = text.length() - 1;
            enclosed += last > 0 && text.byteAt(last) == '"' ? 1 : 0;
            endsOpen |= text.toString().lastIndexOf('"') == 0;
        }
    }
}
