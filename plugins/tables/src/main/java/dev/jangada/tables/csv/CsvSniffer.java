package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.formats.InputWindow;
import dev.jangada.tables.csv.CsvDialect.Quoting;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Guesses the dialect of a file. {@link #guess} makes only the guesses that cannot drop or change a row, and every
 * reader of a table relies on it. {@link #sniff} also finds options that a user must confirm, for {@code jangada
 * schema} to propose. Owned by one thread.
 */
public final class CsvSniffer {

    private static final int HEAD_BYTES = 16 << 20;
    private static final int GUESS_BYTES = 16 << 10;
    private static final int MAX_LINES = 5_000;
    private static final int MAX_PREAMBLE = 200;

    /** The separators, in the order that breaks a tie. A comma may be a decimal point. */
    static final String SEPARATORS = "\t;,|";

    /** A number, a date or a time. Names of columns rarely look like this. */
    private static final Pattern VALUE = Pattern.compile(" *[-+$]?\\.?[0-9][-+0-9.,:/% TZeE]*");

    /** An address of mail or of the web, which is no name of a column. */
    private static final Pattern ADDRESS = Pattern.compile("[^@\\s]+@[^@\\s]+\\.[a-z]+|[a-z0-9]+://\\S+");

    private final InputRange head;
    private final Set<Choice> given;
    private final List<String> notes;

    public CsvSniffer(InputRange head, Set<Choice> given, List<String> notes) {
        this.head = head;
        this.given = given;
        this.notes = notes;
    }

    /** The options that a user can decide. */
    public enum Choice {
        SEPARATOR,
        QUOTING,
        PREAMBLE,
        HEADER,
        /** There is no header, and the columns are named by their positions. */
        NO_HEADER,
        CHARSET
    }

    /** A record that is not blank, after {@code number} lines. A malformed record has no fields. */
    private record Line(int number, boolean isComment, List<String> fields) {}

    /** The records in one dialect, their most common number of fields, and how well the dialect fits. */
    private record Trial(CsvDialect dialect, List<Line> lines, int width, double score) {
        /** Returns the fields of the first record. */
        List<String> names() {
            return lines.isEmpty() ? List.of() : lines.get(0).fields;
        }

        /** Returns the other records that are as wide as the first. */
        List<List<String>> rows() {
            return lines.stream()
                    .skip(1)
                    .map(Line::fields)
                    .filter(row -> row.size() == names().size())
                    .toList();
        }
    }

    /** Completes the options that are not {@code given}, and describes each guess in {@code notes}. */
    public static CsvDialect sniff(InputRange file, CsvDialect options, Set<Choice> given, List<String> notes)
            throws IOException {
        CsvSniffer sniffer = new CsvSniffer(head(file, HEAD_BYTES), given, notes);
        byte[] bytes = sniffer.head.openStream(0).readAllBytes();
        Trial best =
                sniffer.syntax(given.contains(Choice.CHARSET) ? options : options.withCharset(sniffer.charset(bytes)));
        return best.width == 0 ? best.dialect : sniffer.layout(best);
    }

    /** Completes the separator and the header, unless they are {@code given}. The first record decides the width. */
    public static CsvDialect guess(InputRange file, CsvDialect options, Set<Choice> given) throws IOException {
        if (given.containsAll(List.of(Choice.SEPARATOR, Choice.HEADER))) {
            return options;
        }
        CsvSniffer sniffer = new CsvSniffer(head(file, GUESS_BYTES), given, new ArrayList<>());
        Trial best = sniffer.trial(options);
        for (char separator : given.contains(Choice.SEPARATOR) ? new char[0] : SEPARATORS.toCharArray()) {
            if (separator != options.separator() && options.allowsSeparator(separator)) {
                Trial other = sniffer.trial(options.withSeparator(separator));
                boolean fitsHalf = 2 * other.rows().size() >= other.lines.size() - 1;
                if (other.names().size() > 1
                        && fitsHalf
                        && (best.names().size() <= 1
                                || other.rows().size() > best.rows().size())) {
                    best = other;
                }
            }
        }
        if (given.contains(Choice.HEADER) || best.names().isEmpty()) {
            return best.dialect;
        }
        List<String> names = options.columns();
        boolean hasHeader = Header.isPart(file.fileName())
                || best.names().equals(names)
                || sniffer.isHeader(best.names(), best.rows());
        if (hasHeader && !given.contains(Choice.NO_HEADER)) {
            return names.isEmpty() ? best.dialect : best.dialect.withSkippedLines(best.lines.get(0).number + 1);
        }
        return names.isEmpty()
                ? best.dialect.withColumns(
                        Header.unique(Collections.nCopies(best.names().size(), "")))
                : best.dialect;
    }

    /** Returns whether the first record of a file has a name above a column of numbers or dates. */
    public static boolean showsHeader(InputRange file, CsvDialect dialect) throws IOException {
        Trial trial = new CsvSniffer(head(file, GUESS_BYTES), Set.of(), List.of()).trial(dialect);
        return IntStream.range(0, trial.names().size())
                .anyMatch(column -> isName(trial.names().get(column)) && hasValues(trial.rows(), column));
    }

    /**
     * Returns a field that makes it doubtful that the first record of a file is a header: an address, or a text that
     * other rows have in the same column. There is no doubt if some name stands above numbers or dates.
     */
    public static Optional<String> valueInHeader(InputRange file, CsvDialect dialect) throws IOException {
        if (Header.isPart(file.fileName()) || showsHeader(file, dialect)) {
            return Optional.empty();
        }
        Trial trial = new CsvSniffer(head(file, GUESS_BYTES), Set.of(), List.of()).trial(dialect);
        List<String> names = trial.names();
        // A copy of the whole header has an option of its own.
        List<List<String>> rows =
                trial.rows().stream().filter(row -> !row.equals(names)).toList();
        return IntStream.range(0, names.size())
                .filter(i -> isName(names.get(i)))
                .filter(i -> ADDRESS.matcher(names.get(i)).matches()
                        || rows.stream().anyMatch(row -> row.get(i).equals(names.get(i))))
                .mapToObj(names::get)
                .findFirst();
    }

    /** Returns the first whole lines of a file. They include the first line if it is not much longer than the limit. */
    private static InputRange head(InputRange file, int bytes) throws IOException {
        InputWindow window = InputWindow.ofText(file, 0, true);
        for (int wanted = bytes; ; wanted *= 16) {
            boolean isCut = window.require(wanted);
            int end = isCut ? window.start() + wanted : window.limit();
            while (isCut
                    && end > window.start()
                    && window.bytes()[end - 1] != '\n'
                    && window.bytes()[end - 1] != '\r') {
                end--;
            }
            if (!isCut || end > window.start() || wanted >= HEAD_BYTES) {
                byte[] copy = Arrays.copyOfRange(window.bytes(), window.start(), end);
                return new ByteArrayRange(file.fileName(), copy, 0, copy.length, false);
            }
        }
    }

    private Charset charset(byte[] bytes) throws FormatException {
        if (decodes(UTF_8, bytes)) {
            return UTF_8;
        }
        notes.add("Guessed the encoding, because the file is not UTF-8. If letters look wrong, pass --encoding.");
        // In a Western language, most letters beyond ASCII stand alone.
        long wide = IntStream.range(0, bytes.length).filter(i -> bytes[i] < 0).count();
        long pairs = IntStream.range(1, bytes.length)
                .filter(i -> bytes[i] < 0 && bytes[i - 1] < 0)
                .count();
        if (pairs > 2 && 3 * pairs > wide) {
            List<String> possible = CsvDialect.DOUBLE_BYTE_CHARSETS.stream()
                    .limit(5)
                    .filter(name -> Charset.isSupported(name) && isStandardText(Charset.forName(name), bytes))
                    .toList();
            if (possible.size() == 1) {
                return Charset.forName(possible.get(0));
            }
            throw new FormatException("file " + head.fileName() + " is not UTF-8: name its encoding with"
                    + " encoding(...) or --encoding."
                    + " It may be " + possible.stream().map(name -> name + ", ").collect(Collectors.joining())
                    + "windows-1251 or windows-1252");
        }
        Charset western = Charset.forName("windows-1252");
        return decodes(western, bytes) ? western : ISO_8859_1;
    }

    /** A wrong encoding may decode all bytes, but then it gives characters for private use. */
    private static boolean isStandardText(Charset charset, byte[] bytes) {
        String text = new String(bytes, charset);
        return decodes(charset, bytes)
                && 100
                                * text.chars()
                                        .filter(c -> Character.getType(c) == Character.PRIVATE_USE)
                                        .count()
                        <= text.chars().filter(c -> c > 0x7f).count();
    }

    private static boolean decodes(Charset charset, byte[] bytes) {
        try {
            charset.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    private Trial syntax(CsvDialect options) throws IOException {
        boolean isDoubleByte =
                CsvDialect.DOUBLE_BYTE_CHARSETS.contains(options.charset().name());
        Trial best = trial(options);
        String separators = given.contains(Choice.SEPARATOR) ? "" + options.separator() : SEPARATORS;
        for (int i = 0; i < separators.length(); i++) {
            char separator = separators.charAt(i);
            if ((isDoubleByte && separator == '|')
                    || separator == options.layout().comment()) {
                continue;
            }
            Trial standard = trial(options.withSeparator(separator));
            Trial found = standard;
            for (Quoting quoting : isDoubleByte ? List.of(Quoting.NONE) : List.of(Quoting.BACKSLASH, Quoting.NONE)) {
                if (!given.contains(Choice.QUOTING)
                        && standard.lines.stream().anyMatch(line -> line.fields.isEmpty())) {
                    Trial other = trial(standard.dialect.with(quoting));
                    found = other.score > found.score && (other.width > 1 || standard.width <= 1) ? other : found;
                }
            }
            boolean isEarlier =
                    found.width > 1 && SEPARATORS.indexOf(separator) < SEPARATORS.indexOf(best.dialect.separator());
            best = found.score > best.score || (found.score == best.score && isEarlier) ? found : best;
        }
        if (best.dialect.separator() != options.separator() || best.dialect.quoting() != options.quoting()) {
            notes.add("Guessed the separator and the quotes. To choose another separator, pass --separator.");
        } else if (best.width == 1 && !given.contains(Choice.SEPARATOR)) {
            notes.add("Found no separator, so there is one column. If there are more, pass --separator.");
        }
        return best;
    }

    private Trial trial(CsvDialect dialect) throws IOException {
        RecordScanner scanner = new RecordScanner(dialect, head);
        FieldSplitter splitter = new FieldSplitter(dialect);
        List<Line> lines = new ArrayList<>();
        int number = dialect.layout().skippedLines();
        try {
            while (lines.size() < MAX_LINES && scanner.next(Long.MAX_VALUE)) {
                if (!scanner.record().isEmpty()) {
                    List<String> fields = scanner.syntaxError() == null ? splitter.texts(scanner.record()) : List.of();
                    lines.add(new Line(number, scanner.record().byteAt(0) == '#', fields));
                }
                number += lines.size() > MAX_PREAMBLE
                        ? 1
                        : Math.max(1, (int) scanner.record().toString().lines().count());
            }
        } catch (FormatException e) {
            // A quote is not closed. Unless the head ends in that field, the quote has consumed the remaining rows.
            int lost = head.fileLength() < HEAD_BYTES / 2 ? lines.size() + 1 : 0;
            lines.addAll(Collections.nCopies(lost, new Line(number, false, List.of())));
        }
        Map<Integer, Integer> widths = new TreeMap<>(Comparator.reverseOrder());
        boolean hasOthers = lines.stream().anyMatch(line -> !line.isComment);
        List<Line> counted =
                lines.stream().filter(line -> !line.isComment || !hasOthers).toList();
        counted.stream()
                .filter(line -> !line.fields.isEmpty())
                .forEach(line -> widths.merge(line.fields.size(), 1, Integer::sum));
        // Of two separators that fit equally well, the one that also occurs in the other lines wins.
        long divided = counted.stream().filter(line -> line.fields.size() > 1).count();
        return widths.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> new Trial(
                        dialect,
                        lines,
                        most.getKey(),
                        ((most.getKey() > 1 ? 2.0 : 1.0) * most.getValue() + divided / 10.0) / counted.size()))
                .orElse(new Trial(dialect, lines, 0, 0));
    }

    /** Finds the preamble, the comments and the header. */
    private CsvDialect layout(Trial trial) {
        List<Line> lines = trial.lines;
        CsvDialect dialect = trial.dialect;
        int first = given.contains(Choice.PREAMBLE) ? 0 : preamble(lines, trial.width);
        List<Line> table = lines.subList(first, lines.size());
        if (first > 0) {
            dialect = dialect.withSkippedLines(table.get(0).number);
            notes.add("Left out the " + table.get(0).number + " lines before the table, which start with "
                    + TextValues.quote(String.join("" + dialect.separator(), lines.get(0).fields))
                    + ". To change that, pass --skip-lines.");
        }
        List<Line> comments = table.stream().filter(Line::isComment).toList();
        if (!given.contains(Choice.PREAMBLE)
                && !comments.isEmpty()
                && dialect.separator() != '#'
                && comments.stream().allMatch(line -> line.fields.size() != trial.width)) {
            dialect = dialect.withComments('#');
            notes.add("Left out the lines that start with #, which look like comments.");
        }
        List<Line> longer = table.stream()
                .skip(1)
                .filter(line -> line.fields.size() > trial.width)
                .toList();
        if (!longer.isEmpty()
                && longer.stream()
                        .allMatch(line -> line.fields.stream().skip(trial.width).allMatch(String::isEmpty))) {
            dialect = dialect.withRaggedRows();
            notes.add("Allowed rows of other lengths, because some end with further separators.");
        }
        List<String> names = table.get(0).fields;
        List<List<String>> rows = table.stream()
                .skip(1)
                .map(Line::fields)
                .filter(row -> row.size() == trial.width)
                .toList();
        if (given.contains(Choice.HEADER) || names.isEmpty()) {
            return dialect;
        } else if (Math.abs(names.size() - trial.width) == 1 && rows.size() == table.size() - 1) {
            return withRepairedHeader(dialect, table.get(0), rows);
        } else if (!given.contains(Choice.NO_HEADER) && (names.size() != trial.width || isHeader(names, rows))) {
            if (!Header.unique(names).equals(names)) {
                notes.add("Numbered the columns whose names are empty or equal.");
            }
            return dialect;
        }
        notes.add(
                "Guessed that the file has no header. Pass --columns to name the columns, or --header if it has one.");
        return dialect.withColumns(Header.unique(Collections.nCopies(trial.width, "")));
    }

    /** Returns the number of records before the table. Such a record starts with # or has few fields. */
    private static int preamble(List<Line> lines, int width) {
        int first = 0;
        while (first < Math.min(MAX_PREAMBLE, lines.size() - 1)
                && (lines.get(first).isComment || 2 * lines.get(first).fields.size() <= width)) {
            first++;
        }
        if (lines.get(first).isComment || 2 * lines.get(first).fields.size() <= width) {
            return 0;
        }
        boolean endsWithHeader = first > 0
                && lines.get(first - 1).fields.size() == width
                && (width > 1 || lines.get(first - 1).fields.get(0).matches("#\\S+"))
                && (lines.get(first).fields.stream().anyMatch(CsvSniffer::isValue)
                        || !lines.get(first - 1).fields.get(0).startsWith("# "));
        return endsWithHeader ? first - 1 : first;
    }

    /**
     * R writes no name for its first column, and some programs end only the header or only the rows with a separator.
     */
    private CsvDialect withRepairedHeader(CsvDialect dialect, Line header, List<List<String>> rows) {
        List<String> names = new ArrayList<>(header.fields);
        int width = rows.get(0).size();
        if (names.size() < width) {
            names.add(rows.stream().allMatch(row -> row.get(width - 1).isBlank()) ? width - 1 : 0, "");
        } else if (!names.remove(width).isBlank()) {
            names = Collections.nCopies(width, "");
        }
        notes.add("The header has " + header.fields.size() + " fields, and the rows have " + width
                + ". Check the names.");
        return dialect.withSkippedLines(header.number + 1).withColumns(Header.unique(names));
    }

    private boolean isHeader(List<String> names, List<List<String>> rows) {
        boolean hasValues = rows.isEmpty() && names.stream().anyMatch(CsvSniffer::isValue);
        for (int i = 0; i < names.size(); i++) {
            if (hasValues(rows, i)) {
                String name = names.get(i);
                if (isName(name)) {
                    return true;
                }
                hasValues |= isValue(name);
            }
        }
        // Wide tables name their columns by years, and pandas numbers them from 0.
        List<String> numbers = names.stream().filter(CsvSniffer::isValue).toList();
        boolean isSeries = numbers.size() > 1
                && IntStream.range(0, numbers.size())
                        .allMatch(i -> numbers.get(i).equals("" + i)
                                || (numbers.get(i).matches("(19|20)[0-9]{2}")
                                        && (i == 0 || numbers.get(i - 1).compareTo(numbers.get(i)) < 0)));
        if (!hasValues || isSeries) {
            notes.add("Guessed that the first row is a header. If it is not, pass --columns.");
        }
        return !hasValues || isSeries;
    }

    /** Returns whether most fields of a column are numbers, dates or times. */
    private static boolean hasValues(List<List<String>> rows, int column) {
        List<String> values = rows.stream()
                .map(row -> row.get(column))
                .filter(text -> !TextValues.NULL_MARKERS.contains(text) && !text.isEmpty())
                .toList();
        return 2 * values.stream().filter(CsvSniffer::isValue).count() > values.size();
    }

    private static boolean isName(String text) {
        return !text.isEmpty() && !isValue(text) && !TextValues.NULL_MARKERS.contains(text);
    }

    private static boolean isValue(String text) {
        return VALUE.matcher(text).matches();
    }
}
