package dev.jangada.tables.csv;

import dev.jangada.api.internal.text.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What the first row of a table is, by how its fields differ from those below them.
 *
 * @param doubt the field that makes the role {@link Role#UNCLEAR}, as a clause, or an empty string
 */
record FirstRow(Role role, String doubt) {
    private static final int MAX_ROWS = 50;

    /** The numbers from 0 to 2 are as likely an edge with a weight as the names that pandas gives. */
    private static final int MIN_NUMBERED_COLUMNS = 4;

    private static final Pattern ADDRESS = Pattern.compile("[^@\\s]++@[^@\\s]+\\.[a-z]+|[a-z0-9]++://\\S++");
    private static final Pattern YEAR = Pattern.compile("(19|20)[0-9]{2}");
    private static final Pattern DIGITS = Pattern.compile("[0-9]++");

    enum Role {
        /** It has names above values. */
        HEADER,
        /** It is text above text, which is a header by convention. */
        TEXT,
        ROW,
        UNCLEAR
    }

    /** What one field says about its row. */
    private enum Sign {
        NAME,
        /** A year above other numbers, which may name a column. */
        YEAR,
        VALUE,
        /** A missing value above values, or a column without a name. */
        GAP,
        NONE
    }

    static FirstRow of(Line first, List<Line> others) {
        List<Line> rows = others.stream()
                .limit(MAX_ROWS)
                .filter(row -> !row.fields().equals(first.fields()))
                .toList();
        List<Sign> signs = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (int i = 0; i < first.width(); i++) {
            signs.add(sign(first, i, rows));
            if (signs.get(i) == Sign.VALUE || signs.get(i) == Sign.YEAR) {
                values.add(first.field(i));
            }
        }
        long names = signs.stream().filter(sign -> sign == Sign.NAME).count();
        if (names > 0) {
            return values.size() <= names || isOrdered(values) ? of(Role.HEADER) : unclear(values.get(0), "a value");
        } else if (hasOnlySuccessiveYears(first, rows)) {
            return of(Role.HEADER);
        } else if (isNumbered(first)) {
            return numbered(first, rows);
        } else if (signs.contains(Sign.YEAR) && !signs.contains(Sign.VALUE)) {
            if (values.size() > 1) {
                return of(isOrdered(values) ? Role.HEADER : Role.ROW);
            }
            return rows.isEmpty() ? of(Role.ROW) : unclear(values.get(0), "a year above other numbers");
        }
        // The first column of pandas and R has no name.
        boolean hasGap = signs.lastIndexOf(Sign.GAP) >= (first.field(0).isEmpty() ? 1 : 0);
        return !values.isEmpty() || hasGap ? of(Role.ROW) : text(first, rows);
    }

    /** Returns whether the values of a row are years that follow each other, above numbers that are not all years. */
    private static boolean hasOnlySuccessiveYears(Line first, List<Line> rows) {
        int[] columns = IntStream.range(0, first.width())
                .filter(i -> first.kind(i).isValue())
                .toArray();
        return columns.length > 1
                && IntStream.of(columns)
                        .allMatch(i -> YEAR.matcher(first.field(i)).matches())
                && IntStream.range(1, columns.length)
                        .map(i -> Integer.parseInt(first.field(columns[i]))
                                - Integer.parseInt(first.field(columns[i - 1])))
                        .allMatch(step -> Math.abs(step) == 1)
                && rows.stream()
                        .anyMatch(row -> IntStream.of(columns)
                                .anyMatch(i -> row.kind(i) == FieldKind.NUMBER
                                        && !row.field(i).matches("1[89][0-9]{2}|20[0-9]{2}")));
    }

    private static FirstRow of(Role role) {
        return new FirstRow(role, "");
    }

    private static FirstRow unclear(String field, String look) {
        return new FirstRow(Role.UNCLEAR, PrintableText.quoted(field) + " looks like " + look);
    }

    private static Sign sign(Line first, int column, List<Line> rows) {
        List<Line> below = rows.stream()
                .filter(row -> row.kind(column) != FieldKind.MISSING)
                .toList();
        List<Line> values =
                below.stream().filter(row -> row.kind(column).isValue()).toList();
        FieldKind kind = first.kind(column);
        String field = first.field(column);
        boolean isYear = kind == FieldKind.NUMBER && YEAR.matcher(field).matches();
        if (below.isEmpty()) {
            return isYear ? Sign.YEAR : kind.isValue() ? Sign.VALUE : Sign.NONE;
        } else if (2 * values.size() <= below.size()) {
            return kind == FieldKind.TEXT && isLikeAll(field, column, below) ? Sign.VALUE : Sign.NONE;
        } else if (kind == FieldKind.MISSING) {
            return Sign.GAP;
        } else if (values.stream().noneMatch(row -> row.kind(column) == kind)
                || (first.isQuoted(column)
                        && DIGITS.matcher(field).matches()
                        && values.stream().noneMatch(row -> row.isQuoted(column)))) {
            return Sign.NAME;
        }
        boolean hasYears = isYear
                && values.stream()
                        .anyMatch(row -> YEAR.matcher(row.field(column)).matches());
        return isYear && !hasYears ? Sign.YEAR : Sign.VALUE;
    }

    /** Returns whether a text differs from all below it only in its numbers, as {@code user17} and {@code 12 kg} do. */
    private static boolean isLikeAll(String field, int column, List<Line> below) {
        String form = DIGITS.matcher(field).replaceAll("#");
        return !form.equals(field)
                && below.stream()
                        .allMatch(row -> DIGITS.matcher(row.field(column))
                                .replaceAll("#")
                                .equals(form));
    }

    /** Returns whether numbers rise or fall throughout, as the years or the classes that name columns do. */
    private static boolean isOrdered(List<String> numbers) {
        int[] steps = IntStream.range(1, numbers.size())
                .map(i ->
                        Double.compare(TotalRow.number(numbers.get(i), '.'), TotalRow.number(numbers.get(i - 1), '.')))
                .distinct()
                .toArray();
        return steps.length == 1 && steps[0] != 0;
    }

    /** Returns whether a row has the numbers from 0, which pandas gives to columns without names. */
    private static boolean isNumbered(Line first) {
        int from = first.field(0).isEmpty() ? 1 : 0;
        return first.width() > 1
                && IntStream.range(from, first.width())
                        .allMatch(i -> first.field(i).equals(String.valueOf(i - from)));
    }

    private static FirstRow numbered(Line first, List<Line> rows) {
        boolean differs = !rows.isEmpty()
                && IntStream.range(0, first.width())
                        .anyMatch(i -> rows.stream()
                                .allMatch(row -> row.kind(i) == FieldKind.TEXT
                                        || (i > 0 && row.field(i).contains("."))));
        if (first.field(0).isEmpty() || (differs && isUnlikeEdges(first, rows))) {
            return of(Role.HEADER);
        }
        return differs || first.width() >= MIN_NUMBERED_COLUMNS
                ? unclear(first.text(), "the names that pandas gives to columns")
                : of(Role.ROW);
    }

    /** The row {@code 0,1,2} may be an edge whose weight happens to be whole. Its first fields then rule that out. */
    private static boolean isUnlikeEdges(Line first, List<Line> rows) {
        return IntStream.range(0, first.width())
                .anyMatch(i -> rows.stream()
                        .allMatch(row -> row.kind(i) == FieldKind.TEXT
                                || (i == 0 && row.field(i).contains("."))));
    }

    private static FirstRow text(Line first, List<Line> rows) {
        return IntStream.range(0, first.width())
                .filter(i -> first.kind(i) == FieldKind.TEXT)
                .filter(i -> ADDRESS.matcher(first.field(i)).matches()
                        || rows.stream().anyMatch(row -> row.field(i).equals(first.field(i))))
                .mapToObj(i -> unclear(first.field(i), "a value"))
                .findFirst()
                .orElse(of(Role.TEXT));
    }
}
