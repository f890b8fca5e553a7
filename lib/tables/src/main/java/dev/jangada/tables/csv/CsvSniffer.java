package dev.jangada.tables.csv;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.tables.csv.CsvDialect.Quoting;
import dev.jangada.tables.csv.CsvDialect.Trait;
import dev.jangada.tables.csv.FirstRow.Role;
import dev.jangada.tables.model.ColumnNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the dialect of a file. It {@linkplain Reading reads} the head with each separator, and keeps the reading that
 * fits best. If two fit equally well and give different rows, it refuses the file. Every reader in every language
 * relies on it. Owned by one thread.
 */
public final class CsvSniffer {

    /** The usual separators. */
    static final String SEPARATORS = "\t;,|";

    /** Hive separates with U+0001. The others also occur in text, so they need a column of values or of quotes. */
    private static final String RARE_SEPARATORS = "\u0001~^ ";

    /** Excel takes the separator from such a first line. */
    private static final Pattern DECLARATION =
            Pattern.compile("\"?sep=([\\x01-\\x7e&&[^\"\r\n]])\"?[,;\t]*[\r\n]", Pattern.CASE_INSENSITIVE);

    private static final Pattern SPARK_PART = Pattern.compile("(^|/)part-[0-9]+[-.]([^/]*[-.])?c[0-9]{3}\\.[^/]*$");

    /** A file has the layout of another if this many lines agree. */
    private static final int COMPARED_LINES = 4;

    /** With other separators in a larger share of its fields, a reading loses to one that leaves out a title. */
    private static final double MAX_STRAY_MARKS = 0.2;

    private final CsvHead head;
    private final Known known;
    private final Optional<CsvGuess> sibling;

    /** The options that a user can decide. */
    public enum Choice {
        SEPARATOR,
        QUOTING,
        PREAMBLE,
        HEADER,
        /** There is no header, and the columns are named by their positions. */
        NO_HEADER,
        CHARSET,
        PADDING,
        REPEATS
    }

    /**
     * What is known before a file is opened.
     *
     * @param options the options, with the separator that the extension implies
     * @param given the options that are not to be guessed
     * @param wanted the normalized names of the components of a record class, which show where the header is
     */
    public record Known(CsvDialect options, Set<Choice> given, Set<String> wanted) {}

    private CsvSniffer(CsvHead head, Known known, Optional<CsvGuess> sibling) {
        this.head = head;
        this.known = known;
        this.sibling = sibling;
    }

    /**
     * Completes the options of a file. The result depends only on the arguments.
     *
     * @param sibling the guess for another file of the table, which decides ties
     * @throws FormatException if the file is not text, or has several readings
     */
    public static CsvGuess guess(InputRange file, Known known, Optional<CsvGuess> sibling, int headBytes)
            throws IOException {
        CsvSniffer sniffer = new CsvSniffer(CsvHead.of(file, headBytes), known, sibling);
        return sibling.isPresent() && sniffer.isLike(sibling.get()) ? sibling.get() : sniffer.guess();
    }

    private boolean isGiven(Choice choice) {
        return known.given().contains(choice);
    }

    /** Returns whether the file has the header of another, and no sign of another dialect. This is quick. */
    private boolean isLike(CsvGuess other) throws IOException {
        CsvDialect dialect = other.applyTo(known.options());
        if (other.headerHash() == 0
                || other.skippedLines() > known.options().layout().skippedLines()
                || dialect.has(Trait.VERBATIM) != isVerbatim()
                || dialect.has(Trait.TRAILING_SEPARATORS)
                || dialect.has(Trait.RULE)
                || dialect.has(Trait.UNITS)
                || head.hasBackslashBeforeQuote(true)
                || ((other.separator() == '\t' || other.quoting() != Quoting.DOUBLED) && head.has('"'))) {
            return false;
        }
        List<Line> lines = head.firstLines(dialect, COMPARED_LINES);
        return lines.size() > 1
                && hash(lines.get(0)) == other.headerHash()
                && lines.get(0).width() > 1
                && lines.stream().allMatch(line -> line.width() == lines.get(0).width())
                && isPadded(lines, dialect.separator()) == dialect.has(Trait.PADDED)
                && !new Reading(dialect, lines, known.wanted(), Reading.Titles.NONE).hasSecondLine();
    }

    private boolean hasSiblingsHeader(Reading reading) {
        return sibling.isPresent() && sibling.get().headerHash() == hash(reading.first());
    }

    private static int hash(Line header) {
        return header.fields().hashCode() | 1;
    }

    /** A program has written a file with the name of a part, so it has no titles, notes or padding. */
    private boolean isVerbatim() {
        return known.options().has(Trait.VERBATIM) || Header.isPart(head.fileName());
    }

    private CsvGuess guess() throws IOException {
        CsvDialect options = known.options().with(Trait.VERBATIM, isVerbatim());
        boolean isSeparatorKnown = isGiven(Choice.SEPARATOR);
        Matcher declaration = DECLARATION.matcher(head.start());
        if (!isVerbatim() && declaration.lookingAt()) {
            char declared = declaration.group(1).charAt(0);
            options =
                    isSeparatorKnown || !options.allowsSeparator(declared) ? options : options.withSeparator(declared);
            options = isGiven(Choice.PREAMBLE) && options.layout().comment() == 0
                    ? options
                    : options.withSkippedLines(options.layout().skippedLines() + 1);
            isSeparatorKnown = true;
        }
        Optional<Reading> implied = read(options);
        Optional<Reading> best = isSeparatorKnown ? implied : best(options, implied);
        return best.isPresent() ? complete(best.get(), isSeparatorKnown) : CsvGuess.of(options, 0, 0);
    }

    /** Reads the head with one separator. The result is empty if it has no record. */
    private Optional<Reading> read(CsvDialect options) throws IOException {
        CsvDialect dialect = withQuoting(options, false);
        List<Line> lines = head.firstLines(dialect);
        char separator = dialect.separator();
        if (!isGiven(Choice.PADDING)
                && !isVerbatim()
                && (separator == ' ' ? isAligned(lines) : isPadded(lines, separator))) {
            CsvDialect padded = withQuoting(options.with(Trait.PADDED, true), false);
            Optional<Reading> trimmed = reading(padded, head.firstLines(padded));
            if (trimmed.filter(reading -> reading.first().width() > 1).isPresent()) {
                return trimmed;
            }
        }
        return reading(dialect, lines);
    }

    private Optional<Reading> reading(CsvDialect dialect, List<Line> lines) {
        return lines.isEmpty() ? Optional.empty() : Optional.of(new Reading(dialect, lines, known.wanted(), titles()));
    }

    private Reading.Titles titles() {
        CsvDialect options = known.options();
        if (isGiven(Choice.PREAMBLE) || isVerbatim() || options.layout().skippedLines() > 0) {
            return Reading.Titles.NONE;
        }
        boolean isHeadless = isGiven(Choice.NO_HEADER)
                || (isGiven(Choice.HEADER) && !options.columns().isEmpty());
        return isHeadless ? Reading.Titles.COMMENTS : Reading.Titles.ANY;
    }

    private CsvDialect withQuoting(CsvDialect dialect, boolean readsAll) throws IOException {
        if (isGiven(Choice.QUOTING)) {
            return dialect;
        }
        Quoting likely = SPARK_PART.matcher(head.fileName()).find()
                ? Quoting.BACKSLASH
                : sibling.map(CsvGuess::quoting).orElse(Quoting.DOUBLED);
        return Quotes.choose(head, dialect, likely, readsAll);
    }

    /** Returns whether a space stands between nearly every separator and the text after it. */
    private static boolean isPadded(List<Line> lines, char separator) {
        int padded = 0;
        int all = 0;
        for (Line line : lines) {
            // A quote after a space has opened no field in these lines, so their fields cannot be trusted.
            String text = line.text().replace("\\\"", "");
            boolean isQuoted = false;
            for (int i = 0; i < text.length(); i++) {
                isQuoted ^= text.charAt(i) == '"';
                if (!isQuoted && text.charAt(i) == separator) {
                    int next = i + 1;
                    while (next < text.length() && text.charAt(next) == ' ') {
                        next++;
                    }
                    boolean hasText = next < text.length() && text.charAt(next) != separator;
                    padded += hasText && next > i + 1 ? 1 : 0;
                    all += hasText && (next > i + 1 || text.charAt(next) != '"') ? 1 : 0;
                }
            }
        }
        return padded > 0 && 10 * padded >= 9 * all;
    }

    /** Returns whether runs of spaces align columns of numbers. */
    private static boolean isAligned(List<Line> lines) {
        return lines.stream().anyMatch(line -> line.filled() < line.usedWidth())
                && lines.stream().map(Line::filled).distinct().count() == 1;
    }

    private Optional<Reading> best(CsvDialect options, Optional<Reading> implied) throws IOException {
        if (implied.filter(reading -> reading.first().width() > 1 && hasSiblingsHeader(reading))
                .isPresent()) {
            return implied;
        }
        List<Reading> readings =
                new ArrayList<>(implied.filter(Reading::isDivided).stream().toList());
        addReadings(options, SEPARATORS, readings);
        if (readings.isEmpty()) {
            addReadings(options, RARE_SEPARATORS, readings);
            readings.removeIf(reading -> !isConvincing(reading));
        }
        Comparator<Reading> order = Comparator.<Reading>comparingLong(reading -> -reading.matches())
                .thenComparing(reading -> !options.columns().isEmpty()
                        && reading.first().width() != options.columns().size())
                .thenComparing(reading -> reading.misfits() > 0.5)
                .thenComparing(reading -> reading.firstRow().role() != Role.HEADER)
                .thenComparing(reading -> reading.strayMarks() > MAX_STRAY_MARKS)
                .thenComparingLong(reading -> reading.first().offset())
                .thenComparingDouble(Reading::misfits)
                .thenComparing(reading -> reading.dialect.separator() != '\t')
                .thenComparingDouble(Reading::strayMarks)
                .thenComparing(reading -> sibling.isEmpty()
                        || reading.dialect.separator() != sibling.get().separator());
        readings.sort(order);
        if (readings.size() > 1 && order.compare(readings.get(0), readings.get(1)) == 0) {
            throw Ambiguity.in(
                    known.options(),
                    head.fileName(),
                    "has two possible separators",
                    bySeparator(readings.get(0)),
                    bySeparator(readings.get(1)));
        }
        return readings.stream().findFirst().or(() -> implied);
    }

    private void addReadings(CsvDialect options, String separators, List<Reading> readings) throws IOException {
        for (int i = 0; i < separators.length(); i++) {
            char separator = separators.charAt(i);
            if (separator != options.separator()
                    && options.allowsSeparator(separator)
                    && head.hasNearStart(separator)) {
                read(options.withSeparator(separator))
                        .filter(reading -> reading.isDivided() || reading.hasRowNames())
                        .ifPresent(readings::add);
            }
        }
    }

    private static boolean isConvincing(Reading reading) {
        Line first = reading.first();
        if (reading.misfits() > 0 || reading.doubt() != Reading.Doubt.NONE) {
            return false;
        } else if (reading.dialect.separator() == '\u0001' || first.isQuoted(0) || reading.matches() > 1) {
            return first.width() > 1 || reading.hasRowNames();
        } else if (reading.dialect.separator() != ' ') {
            return reading.firstRow().role() == Role.HEADER
                    || reading.firstRow().role() == Role.ROW;
        }
        // A space also groups the digits of a number, and stands between the words of a name.
        return !reading.rows().isEmpty()
                && first.filled() > 1
                && (!reading.hasTitles() || reading.top().text().startsWith("#"))
                && reading.rows().stream().anyMatch(row -> row.field(1).length() != 3)
                && reading.rows().stream()
                        .allMatch(row -> IntStream.range(0, row.usedWidth())
                                .allMatch(i -> row.kind(i) == FieldKind.NUMBER
                                        && !row.field(i).matches("[+(].*|0[0-9].*")));
    }

    private static Ambiguity.Option bySeparator(Reading reading) {
        return Ambiguity.Option.separator(
                "the first line has the fields "
                        + ColumnNames.list(reading.first().fields()),
                reading.dialect.separator());
    }

    /** Decides everything but the separator. */
    private CsvGuess complete(Reading reading, boolean isSeparatorKnown) throws IOException {
        CsvDialect dialect = reading.dialect;
        Line first = reading.first();
        if (reading.hasTitles()) {
            checkTitles(reading, isSeparatorKnown);
            dialect = dialect.withSkippedLines(head.linesBefore(first.offset())).with(Trait.TITLES, true);
        }
        if (first.width() == 1
                && !isSeparatorKnown
                && reading.misfits() > 0
                && Reading.areSingleValues(reading.rows())) {
            dialect = dialect.withSeparator(absentSeparator()).with(Trait.ONE_COLUMN, true);
        }
        dialect = withQuoting(dialect, true);
        dialect = dialect.with(
                Trait.ASSUMED_QUOTES, dialect.separator() == '\t' && !isGiven(Choice.QUOTING) && !isKnownOutput());
        boolean hasHeader = hasHeader(reading);
        int width =
                dialect.columns().isEmpty() ? first.width() : dialect.columns().size();
        if (hasHeader && reading.hasRowNames()) {
            dialect = dialect.with(Trait.ROW_NAMES, true);
        } else if (!isKnownOutput() && !dialect.has(Trait.ONE_COLUMN)) {
            int used = usedWidth(reading, dialect, width, hasHeader);
            dialect = dialect.with(Trait.TRAILING_SEPARATORS, used > 0);
            width = used > 0 ? used : width;
        }
        boolean isGuessed = !isGiven(Choice.HEADER) && !isGiven(Choice.NO_HEADER);
        if (!hasHeader) {
            return CsvGuess.of(
                    dialect.with(Trait.NO_HEADER, isGuessed), dialect.columns().isEmpty() ? width : 0, 0);
        } else if (!dialect.columns().isEmpty()) {
            return CsvGuess.of(dialect.withSkippedLines(head.linesBefore(first.offset()) + 1), 0, 0);
        }
        boolean showsHeader = reading.firstRow().role() == Role.HEADER;
        dialect = dialect.with(Trait.RULE, reading.hasRule() && !isVerbatim())
                .with(Trait.HEADER_IN_COMMENT, !isVerbatim() && reading.hasHeaderInComment())
                .with(Trait.UNITS, titles() == Reading.Titles.ANY && reading.hasUnits())
                .with(Trait.TEXT_HEADER, isGuessed && !showsHeader && reading.matches() == 0)
                .with(Trait.NAMES_ARE_NO_ROW, showsHeader && hasName(first) && !isGiven(Choice.REPEATS));
        return CsvGuess.of(dialect, 0, hash(first));
    }

    private boolean isKnownOutput() {
        return known.options().has(Trait.VERBATIM);
    }

    private static boolean hasName(Line header) {
        return header.width() > 1
                && IntStream.range(0, header.width())
                        .allMatch(i -> !header.kind(i).isValue());
    }

    private char absentSeparator() {
        return (char) ";\t|"
                .chars()
                .filter(each -> !head.has((char) each))
                .findFirst()
                .orElse('\u001f');
    }

    private void checkTitles(Reading reading, boolean isSeparatorKnown) throws FormatException {
        if (reading.doubt() == Reading.Doubt.NONE
                || hasSiblingsHeader(reading)
                || (reading.doubt() == Reading.Doubt.ONE_COLUMN && isSeparatorKnown)) {
            return;
        }
        String top = PrintableText.quoted(reading.top().text());
        throw Ambiguity.in(
                known.options(),
                head.fileName(),
                "starts with " + top + ", which may be a title or a header",
                Ambiguity.Option.skipLines(
                        "the table starts at "
                                + PrintableText.quoted(reading.first().text()),
                        head.linesBefore(reading.first().offset())),
                reading.doubt() == Reading.Doubt.ONE_COLUMN
                        ? Ambiguity.Option.separator("the table has the one column " + top, absentSeparator())
                        : Ambiguity.Option.skipLines("the table starts at " + top, 0));
    }

    private boolean hasHeader(Reading reading) throws FormatException {
        List<String> names = known.options().columns();
        Line first = reading.first();
        if (isGiven(Choice.HEADER) || isGiven(Choice.NO_HEADER)) {
            return isGiven(Choice.HEADER) && names.isEmpty();
        } else if (reading.matches() > 0
                || first.fields().equals(names)
                || reading.hasRowNames()
                || hasSiblingsHeader(reading)) {
            return true;
        }
        Role role = reading.firstRow().role();
        if (role == Role.HEADER || role == Role.ROW) {
            return role == Role.HEADER;
        } else if (sibling.isPresent() && sibling.get().traits().contains(Trait.NO_HEADER)) {
            return false;
        } else if (role == Role.UNCLEAR) {
            throw Ambiguity.in(
                    known.options(),
                    head.fileName(),
                    "has a first line that may be a header or a row, because "
                            + reading.firstRow().doubt(),
                    Ambiguity.Option.header("it names the columns", true),
                    Ambiguity.Option.header("it is a row", false));
        }
        return true;
    }

    /** Returns the number of columns before the separators that end the lines, or 0 if there are none. */
    private int usedWidth(Reading reading, CsvDialect dialect, int width, boolean hasHeader) throws IOException {
        List<Line> rows = reading.rows();
        long longer = rows.stream()
                .filter(row -> row.width() > width && row.usedWidth() <= width)
                .count();
        // In a single row, a further field may come from a separator in a text that lacks its quotes.
        boolean endsWithValues = rows.stream()
                .filter(row -> row.width() > width)
                .allMatch(row -> row.kind(width - 1).isValue());
        boolean areLonger = longer > 0 && (2 * longer >= rows.size() || endsWithValues);
        int named = reading.first().usedWidth();
        if (!dialect.columns().isEmpty() || named == width || named == 0 || (!hasHeader && rows.isEmpty())) {
            return areLonger ? width : 0;
        }
        FieldSplitter splitter = new FieldSplitter(dialect);
        int[] used = {named};
        head.scan(dialect, scanner -> {
            used[0] = Math.max(used[0], new Line(scanner, splitter, false).usedWidth());
            return used[0] < width;
        });
        return used[0] == named || (!hasHeader && used[0] < width) ? used[0] : 0;
    }
}
