package dev.jangada.tables.csv;

import dev.jangada.api.format.InputRange;
import dev.jangada.tables.csv.CsvDialect.Trait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds out whether the last row of a file has the sums of the others. It reads the start of the file again, until a
 * sum has grown too large. Owned by one thread.
 */
final class TotalRow {
    /** Beyond this, a number is taken for a total if it exceeds the sum of all rows so far. */
    static final long MAX_BYTES = 4 << 20;

    /** Without a label or a gap, the sum of fewer numbers, or a smaller one, may well be chance. */
    private static final int MIN_TERMS = 3;

    private static final int MIN_SUM = 100;

    private static final Pattern LABEL = Pattern.compile(
            "(?<!\\p{L})((sub|grand)?tota(l|ls|le|les|al|is|ux)|sum|sums|summe|summa|soma|somme|suma|razem|toplam"
                    + "|(ins)?gesamt\\p{L}*|\u0438\u0442\u043e\u0433\u043e|\u0432\u0441\u0435\u0433\u043e"
                    + "|[\u5408\u603b\u7dcf\u7e3d][\u8a08\u8ba1]|\ud569\uacc4)(?!\\p{L})",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    /** The label of the totals of a whole table, and not of a part, as in {@code North total}. */
    private static final Pattern WHOLE_LABEL =
            Pattern.compile("(?!sub)(grand )?(" + LABEL.pattern() + ")( g\\p{L}+l)? ?:?", LABEL.flags());

    private final List<String> last;
    private final boolean isLabelled;
    private final List<Sum> sums = new ArrayList<>();

    /** The columns that the last row leaves empty, or fills with text, unlike all other rows so far. */
    private final List<Integer> gaps = new ArrayList<>();

    private boolean isCut;
    private boolean hasLabelAbove;

    /** What a last row is. */
    enum Kind {
        ROW,
        TOTAL,
        /** It has the sums of the rows without a label, so those with one are subtotals. */
        GRAND_TOTAL
    }

    /** The sum of a column, with each of the two decimal separators. */
    private static final class Sum {
        private static final String POINTS = ".,";

        final int column;
        final double[] stated = new double[2];
        final double[] found = new double[2];

        /** Half of the last digit of the total. Each term may have been rounded by as much. */
        final double[] rounding = new double[2];

        int terms;
        double largest;
        boolean hasNegative;

        Sum(int column, String total) {
            this.column = column;
            for (int i = 0; i < 2; i++) {
                int point = total.lastIndexOf(POINTS.charAt(i));
                stated[i] = number(total, POINTS.charAt(i));
                rounding[i] = point < 0 ? 0 : 0.5 * Math.pow(10, point + 1.0 - total.length());
            }
        }

        void add(String field) {
            for (int i = 0; i < 2; i++) {
                found[i] += number(field, POINTS.charAt(i));
            }
            terms += number(field, '.') != 0 ? 1 : 0;
            largest = Math.max(largest, digits(field));
            hasNegative |= number(field, '.') < 0;
        }

        boolean matches(boolean allowsRounding) {
            return IntStream.range(0, 2)
                    .anyMatch(i -> Math.abs(stated[i] - found[i])
                            <= (allowsRounding ? terms : 1) * rounding[i] + 1e-11 * Math.abs(stated[i]));
        }

        /** Reads a number with the decimal separator that makes it larger. */
        private static double digits(String field) {
            return Math.max(number(field, '.'), number(field, ','));
        }

        boolean isExceeded() {
            return !matches(true) && !(found[0] < stated[0]) && !(found[1] < stated[1]);
        }
    }

    private TotalRow(List<String> fields) {
        this.last = fields.stream().map(String::strip).toList();
        this.isLabelled = hasLabel(last);
        for (int i = 0; i < last.size(); i++) {
            FieldKind kind = FieldKind.of(last.get(i));
            if (kind == FieldKind.NUMBER) {
                sums.add(new Sum(i, last.get(i)));
            } else if (last.get(i).isEmpty() || (kind == FieldKind.TEXT && isLabelled)) {
                gaps.add(i);
            }
        }
    }

    /** Judges the last row of a file, which starts at an offset. */
    static Kind judge(long offset, List<String> fields, CsvDialect dialect, InputRange file) throws IOException {
        boolean isSought = dialect.has(Trait.SEEKS_TOTALS) || dialect.has(Trait.SKIPS_TOTALS);
        if (!isSought && !fields.get(0).isBlank() && !hasLabel(fields)) {
            return Kind.ROW;
        }
        TotalRow row = new TotalRow(fields);
        if (row.sums.isEmpty() || row.sums.size() == fields.size()) {
            return Kind.ROW;
        } else if (!row.addRows(offset, dialect, file)) {
            return row.isOnlyTotal(dialect) ? Kind.TOTAL : Kind.ROW;
        }
        return row.hasLabelAbove && !row.isCut && !row.matching().isEmpty() ? Kind.GRAND_TOTAL : Kind.TOTAL;
    }

    /** Hidden or rounded rows keep a total from adding up, but it is still larger than each of its terms. */
    private boolean isOnlyTotal(CsvDialect dialect) {
        return !hasLabelAbove
                && WHOLE_LABEL.matcher(last.getFirst()).matches()
                && (dialect.has(Trait.SKIPS_TOTALS)
                        || sums.stream()
                                .anyMatch(sum -> sum.terms > 1 && Sum.digits(last.get(sum.column)) > sum.largest));
    }

    /** Returns whether a line has the label of totals, and the sum of all rows above it in some column. */
    static boolean addsUpAllRows(Line line, CsvDialect dialect, InputRange file) throws IOException {
        if (!WHOLE_LABEL.matcher(line.firstText()).matches()) {
            return false;
        }
        TotalRow row = new TotalRow(line.fields());
        return row.addRows(line.offset(), dialect, file)
                && row.matching().stream().anyMatch(sum -> sum.terms > 1);
    }

    private static boolean hasLabel(List<String> fields) {
        return fields.stream()
                .filter(field -> !field.isBlank())
                .limit(1)
                .anyMatch(field -> LABEL.matcher(field).find());
    }

    /** Returns the value of a number in any notation with a decimal separator, or NaN if it is none. */
    static double number(String text, char point) {
        StringBuilder plain = new StringBuilder(text.startsWith("(") ? "-" : "");
        for (char next : text.replace('\u2212', '-').toCharArray()) {
            if (next == point || "0123456789-eE".indexOf(next) >= 0) {
                plain.append(next == point ? '.' : next);
            }
        }
        try {
            return Double.parseDouble(plain.toString());
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    private boolean addRows(long end, CsvDialect dialect, InputRange file) throws IOException {
        RecordScanner scanner = new RecordScanner(dialect, file);
        FieldSplitter splitter = new FieldSplitter(dialect);
        Header.read(dialect, scanner, splitter);
        while (!isCut && scanner.next(end)) {
            Line row = new Line(scanner, splitter, false);
            if (isLabelled && hasLabel(row.fields())) {
                hasLabelAbove = true;
            } else if (row.filled() > 0) {
                add(row);
            }
            if (!isLabelled && sums.stream().anyMatch(sum -> !sum.hasNegative && sum.isExceeded())) {
                return false;
            }
            isCut = scanner.offset() > MAX_BYTES;
        }
        return isTotal();
    }

    private void add(Line row) {
        gaps.removeIf(column ->
                last.get(column).isEmpty() ? row.field(column).isEmpty() : row.kind(column) == FieldKind.TEXT);
        for (Sum sum : sums) {
            if (row.kind(sum.column) == FieldKind.NUMBER) {
                sum.add(row.field(sum.column));
            }
        }
    }

    private List<Sum> matching() {
        return sums.stream()
                .filter(sum -> isCut ? !sum.hasNegative && !sum.isExceeded() : sum.matches(isLabelled))
                .toList();
    }

    private boolean isTotal() {
        int terms = sums.stream().mapToInt(sum -> sum.terms).max().orElse(0);
        List<Sum> matching = matching();
        if (isLabelled) {
            return terms > 0 && (!gaps.isEmpty() || matching.stream().anyMatch(sum -> sum.terms > 0));
        }
        return matching.size() == sums.size()
                && (gaps.contains(0)
                        ? terms > 1
                        : sums.stream().anyMatch(sum -> sum.terms >= MIN_TERMS && sum.stated[0] >= MIN_SUM));
    }
}
