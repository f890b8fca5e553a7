package dev.jangada.tables.csv;

import dev.jangada.api.text.Utf8;
import dev.jangada.tables.csv.FirstRow.Role;
import dev.jangada.tables.model.ColumnNames;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The head of a file as one separator reads it: where its table starts, and how well the rows fit. Owned by one thread.
 *
 * <p>A line is left out as a title only if it cannot be a row of the table below it. If it can, the reading has a
 * {@link #doubt}.
 */
final class Reading {
    private static final int MAX_TITLE_LINES = 200;
    private static final int MIN_ROWS_WITH_UNITS = 3;
    private static final int MAX_UNIT_LENGTH = 12;

    /** A line that sqlcmd, psql and Markdown put below a header. */
    private static final Pattern RULE = Pattern.compile("[-=+|:;, \t]*+");

    private static final Pattern PROSE = Pattern.compile("[ :]|^```");

    /** Here, the sign is a word of a name. */
    private static final String NUMBER_OF = "# of ";

    final CsvDialect dialect;
    private final List<Line> lines;
    private final Set<String> wanted;
    private final boolean isHeadless;
    private final boolean hasPlainLine;
    private final int start;
    private final Doubt doubt;
    private final List<Line> rows;
    private @Nullable FirstRow firstRow;

    /** Which lines above a table may be left out. */
    enum Titles {
        NONE,
        COMMENTS,
        ANY
    }

    /** Why the lines above a table may be no titles. */
    enum Doubt {
        NONE,
        /** The first line may be the header of one column, whose values have the separator. */
        ONE_COLUMN,
        /** The first line may be the header. */
        HEADER,
        /** The lines are no titles. */
        CERTAIN
    }

    /**
     * Finds the table.
     *
     * @param lines at least one line
     * @param wanted the normalized names of the columns that the job asks for
     */
    Reading(CsvDialect dialect, List<Line> lines, Set<String> wanted, Titles titles) {
        this.dialect = dialect;
        this.lines = lines;
        this.wanted = wanted;
        this.isHeadless = titles == Titles.COMMENTS;
        this.hasPlainLine = lines.stream().anyMatch(line -> !line.text().startsWith("#"));
        int found = 0;
        Doubt foundDoubt = Doubt.NONE;
        int mostFilled = 0;
        for (int index = 1; titles != Titles.NONE && index < Math.min(MAX_TITLE_LINES, lines.size()); index++) {
            Line above = lines.get(index - 1);
            Line line = lines.get(index);
            boolean isComment = isComment(above, line);
            mostFilled = Math.max(mostFilled, isComment ? 0 : above.filled());
            boolean mayStart =
                    mostFilled == 0 || (titles == Titles.ANY && (line.filled() > mostFilled || line.followsEmptyRow()));
            Doubt next = mayStart ? doubtAboutTitles(index) : Doubt.CERTAIN;
            if (next != Doubt.CERTAIN) {
                found = index;
                foundDoubt = next;
            }
        }
        this.start = found;
        this.doubt = foundDoubt;
        this.rows = rowsBelow(start);
    }

    /** A line that starts with # and is as wide as the table may be its header, or have a color or a tag. */
    private boolean isComment(Line line, Line below) {
        if (!line.text().startsWith("#") || line.width() != below.width()) {
            return line.text().startsWith("#");
        } else if (!RowFilter.isComment(line.text())) {
            return isHeadless
                    && line.kind(0) == FieldKind.TEXT
                    && hasOnlyNames(line)
                    && below.kind(0).isValue();
        } else if (below.width() == 1 || hasOnlyNames(below)) {
            return true;
        }
        return isAboveComment(line, below) || (hasPlainLine && (isHeadless || isSentence(line)));
    }

    /** Of several comments, only the last can be the header. */
    private boolean isAboveComment(Line line, Line below) {
        return hasPlainLine && RowFilter.isComment(line.text()) && RowFilter.isComment(below.text());
    }

    /** Returns whether the separators of a comment are a part of its text, as in {@code # saved by Ana, 2026}. */
    private static boolean isSentence(Line comment) {
        long words = comment.field(0).chars().filter(c -> c == ' ').count();
        long values = IntStream.range(0, comment.width())
                .filter(i -> comment.kind(i).isValue())
                .count();
        return !comment.text().startsWith(NUMBER_OF)
                && (comment.field(0).contains(": ")
                        || (words > 1 && values == 1)
                        || (words > 2 && comment.text().split(", ", -1).length == comment.width()));
    }

    /** Returns whether the first line of the table is a comment, as SNAP and NumPy write their headers. */
    boolean hasHeaderInComment() {
        String name = first().field(0);
        return first().text().startsWith("#")
                && !name.startsWith(NUMBER_OF)
                && !name.replace("#", "").isBlank()
                && (RowFilter.isComment(name)
                        || (start > 0 && lines.get(start - 1).text().startsWith("#")));
    }

    private static boolean hasOnlyNames(Line line) {
        return IntStream.range(0, line.width()).noneMatch(i -> line.kind(i).isValue());
    }

    private static boolean isRule(Line line) {
        return line.text().contains("--") && RULE.matcher(line.text()).matches();
    }

    private List<Line> rowsBelow(int index) {
        int width = lines.get(index).width();
        return lines.subList(hasRuleBelow(index) ? index + 2 : index + 1, lines.size()).stream()
                .filter(line -> line.width() == width || !RowFilter.isComment(line.text()))
                .filter(line -> line.filled() > 1 || !RowFilter.isFooter(Utf8.of(line.text()), dialect))
                .toList();
    }

    private boolean hasRuleBelow(int index) {
        return index + 1 < lines.size()
                && !lines.get(index + 1).followsEmptyRow()
                && isRule(lines.get(index + 1))
                && hasOnlyNames(lines.get(index));
    }

    /** Judges the lines above one, if the table were to start there. */
    private Doubt doubtAboutTitles(int index) {
        Line line = lines.get(index);
        List<Line> titles = IntStream.range(0, index)
                .filter(i -> !isComment(lines.get(i), line) && !isAboveComment(lines.get(i), lines.get(i + 1)))
                .mapToObj(lines::get)
                .toList();
        if (titles.isEmpty()) {
            return Doubt.NONE;
        }
        List<Line> below = rowsBelow(index);
        long misfits = below.stream().filter(row -> !fits(row, line)).count();
        if (2 * misfits > below.size()
                || isRule(line)
                || titles.stream().anyMatch(title -> title.fields().equals(line.fields()))
                || (matches(titles.get(0)) > 0 && matches(titles.get(0)) >= matches(line))) {
            return Doubt.CERTAIN;
        }
        boolean isFuller = titles.stream().allMatch(title -> title.filled() < line.filled());
        Role role = FirstRow.of(line, below).role();
        if (role == Role.HEADER || (isFuller && matches(line) > 0)) {
            return isTable(titles) ? Doubt.HEADER : Doubt.NONE;
        } else if (!isFuller || misfits > 0 || line.width() == 1) {
            return Doubt.CERTAIN;
        } else if (titles.stream().anyMatch(title -> title.filled() > 1)) {
            boolean areNarrower = titles.stream().allMatch(title -> title.width() < line.width());
            return areNarrower && line.followsEmptyRow() && role == Role.TEXT ? Doubt.NONE : Doubt.CERTAIN;
        }
        return titles.get(0).kind(0) == FieldKind.TEXT ? doubtAboutText(titles, index, role) : Doubt.CERTAIN;
    }

    /** Judges lines with one field each, above a line that is not known to be a header. */
    private Doubt doubtAboutText(List<Line> titles, int index, Role role) {
        Line title = titles.get(0);
        List<Line> table = lines.subList(index, lines.size());
        boolean isApart = lines.subList(1, index + 1).stream().anyMatch(Line::followsEmptyRow);
        boolean isProse = PROSE.matcher(title.field(0)).find();
        if (title.width() > 1) { // A spreadsheet fills a title up with separators.
            if (role != Role.TEXT) {
                return isApart && isProse ? Doubt.NONE : Doubt.CERTAIN;
            }
            return isApart || isProse || title.width() > 2 ? Doubt.NONE : Doubt.HEADER;
        } else if (titles.stream().anyMatch(each -> each.kind(0) == FieldKind.NUMBER)
                || (!isApart && (titles.size() > table.size() || areSingleValues(table)))) {
            return Doubt.CERTAIN;
        }
        boolean isLikely = dialect.separator() == '\t' || (dialect.separator() == ',' && role == Role.ROW);
        return isApart || isProse || isLikely ? Doubt.NONE : Doubt.ONE_COLUMN;
    }

    /** Returns whether each comma of some lines is a part of a number, or of a phrase. */
    static boolean areSingleValues(List<Line> lines) {
        return lines.stream()
                .allMatch(line -> line.width() == 1
                        || (line.width() == 2 && isNumberWithComma(line.text()))
                        || line.text().matches("-?[0-9]{1,3}(,[0-9]{3})++(\\.[0-9]++)?")
                        || isPhrase(line));
    }

    private static boolean isPhrase(Line line) {
        return line.text().split(", ", -1).length == line.width()
                && IntStream.range(0, line.width()).allMatch(i -> line.kind(i) == FieldKind.TEXT && !line.isQuoted(i));
    }

    private static boolean isNumberWithComma(String text) {
        return text.contains(",") && FieldKind.of(text.strip()) == FieldKind.NUMBER;
    }

    /** Returns whether lines have a header and rows of their own. */
    private static boolean isTable(List<Line> lines) {
        Line first = lines.get(0);
        List<Line> rows = lines.subList(1, lines.size());
        return !rows.isEmpty()
                && first.filled() == first.width()
                && rows.stream().allMatch(row -> row.width() == first.width())
                && (rows.size() > 1 || first.width() == 1 || rows.get(0).kind(0).isValue())
                && rows.stream().noneMatch(row -> row.field(0).endsWith(":"))
                && FirstRow.of(first, rows).role() == Role.HEADER;
    }

    /** Returns whether a row has the fields of a first row, apart from empty ones at the end of either. */
    private static boolean fits(Line row, Line first) {
        return row.width() >= first.usedWidth() && row.usedWidth() <= first.width();
    }

    private long matches(Line line) {
        return wanted.isEmpty()
                ? 0
                : line.fields().stream()
                        .filter(field -> wanted.contains(ColumnNames.normalize(field)))
                        .count();
    }

    /** Returns the first line of the file that is not empty. */
    Line top() {
        return lines.get(0);
    }

    /** Returns the first line of the table. */
    Line first() {
        return lines.get(start);
    }

    /** Returns the lines below {@link #first}, without comments. */
    List<Line> rows() {
        return rows;
    }

    FirstRow firstRow() {
        if (firstRow == null) {
            firstRow = FirstRow.of(first(), rows);
        }
        return firstRow;
    }

    boolean hasTitles() {
        return start > 0;
    }

    boolean hasRule() {
        return hasRuleBelow(start);
    }

    /** Returns whether the row below the header has short texts above numbers, such as {@code kg}, and nothing else. */
    boolean hasUnits() {
        if (rows.size() < MIN_ROWS_WITH_UNITS || first().width() < 2 || hasRule()) {
            return false;
        }
        Line units = rows.get(0);
        if (!hasOnlyNames(units)) {
            return false;
        }
        List<Line> others = rows.subList(1, rows.size());
        int[] filled = IntStream.range(0, units.width())
                .filter(i -> units.kind(i) != FieldKind.MISSING)
                .toArray();
        return filled.length > 0
                && units.width() == first().width()
                && IntStream.of(filled)
                        .allMatch(i -> units.kind(i) == FieldKind.TEXT
                                && units.field(i).length() <= MAX_UNIT_LENGTH
                                && others.stream().anyMatch(row -> row.kind(i).isValue())
                                && others.stream().noneMatch(row -> row.kind(i) == FieldKind.TEXT));
    }

    boolean hasSecondLine() {
        return hasRule() || hasUnits();
    }

    Doubt doubt() {
        return doubt;
    }

    /** Returns how many fields of the first row are names that the job asks for. */
    long matches() {
        return matches(first());
    }

    /** Returns whether the separator divides the first row and at least half of the others. */
    boolean isDivided() {
        return first().width() > 1
                && 2 * rows.stream().filter(row -> row.width() > 1).count() >= rows.size();
    }

    /** R writes no name above the names of its rows. It quotes both, unless it separates them with tabs. */
    boolean hasRowNames() {
        int width = first().width();
        return !rows.isEmpty()
                && hasOnlyNames(first())
                && rows.stream().allMatch(row -> row.width() == width + 1)
                && rows.stream().anyMatch(row -> row.usedWidth() > width)
                && rows.stream().map(row -> row.field(0)).distinct().count() == rows.size()
                && ((dialect.separator() == '\t' && width > 1)
                        || (first().isQuoted(0) && rows.stream().allMatch(row -> row.isQuoted(0))));
    }

    /** Returns the share of the rows that do not fit the first. */
    double misfits() {
        return rows.isEmpty() || hasRowNames()
                ? 0
                : (double) rows.stream().filter(row -> !fits(row, first())).count() / rows.size();
    }

    /** Returns the share of the fields that have another separator or a quote, other than in a number or a phrase. */
    double strayMarks() {
        long stray = 0;
        long all = 0;
        for (Line line : lines.subList(start, lines.size())) {
            for (int i = 0; i < line.width(); i++, all++) {
                boolean hasMark = line.field(i)
                        .replace(", ", "")
                        .chars()
                        .anyMatch(c -> c == '"' || CsvSniffer.SEPARATORS.indexOf(c) >= 0);
                stray += hasMark && !line.isQuoted(i) && !line.kind(i).isValue() ? 1 : 0;
            }
        }
        return (double) stray / all;
    }
}
