package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.text.Utf8;
import dev.jangada.tables.csv.CsvDialect.Trait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Names the columns of a file, and recognizes a row that repeats the header. Immutable. */
final class Header {

    private static final String BOM = "\ufeff";

    private static final Pattern PART = Pattern.compile("(^|/)part-[mr]-[0-9]+(\\.as-[^./]+)?\\.[ct]sv[^/]*$");

    /** The fields of the header; empty if no row can repeat it. */
    private final List<String> fields;

    private final List<String> columns;

    /** Whether the bytes of the names are valid in the encoding. */
    private final boolean isText;

    /** For each first byte, a bit for each length modulo 64 that a name has. */
    private final long[] lengths = new long[256];

    private Header(List<String> fields, List<String> columns, boolean isText) {
        this.isText = isText;
        this.fields = fields;
        this.columns = columns;
        for (String field : fields) {
            Utf8 name = Utf8.of(field);
            lengths[name.isEmpty() ? 0 : name.byteAt(0) & 0xff] |= 1L << name.length();
        }
        lengths[0xef] = fields.isEmpty() ? 0 : -1; // A byte order mark may precede a quote.
    }

    /** Reads the header if the dialect has one. A file without records has no columns. */
    static Header read(CsvDialect dialect, RecordScanner scanner, FieldSplitter splitter) throws IOException {
        if (!dialect.columns().isEmpty()) {
            return new Header(List.of(), dialect.columns(), true);
        }
        do {
            if (!scanner.next(Long.MAX_VALUE)) {
                return new Header(List.of(), List.of(), true);
            }
        } while (dialect.has(Trait.VERBATIM)
                ? scanner.record().isEmpty()
                : RowFilter.isEmpty(scanner.record(), dialect));
        if (scanner.syntaxError() != null) {
            throw new FormatException(
                    "file " + scanner.fileName() + " has an invalid header: " + scanner.syntaxError());
        }
        List<String> fields = splitter.texts(scanner.record());
        // A job's part file has exactly one header, and any of its rows may look like it.
        boolean isChecked = dialect.layout().repeats() != CsvDialect.Repeats.KEEP
                && !dialect.has(Trait.VERBATIM)
                && !fields.stream().allMatch(String::isEmpty);
        List<String> names = names(scanner.record(), dialect, splitter);
        boolean isText =
                SuggestedEncoding.decodes(dialect.charset(), scanner.record().toByteArray());
        boolean hasSecondLine = dialect.has(Trait.RULE) || dialect.has(Trait.UNITS);
        while (hasSecondLine && scanner.next(Long.MAX_VALUE)) {
            hasSecondLine = RowFilter.isEmpty(scanner.record(), dialect);
        }
        return new Header(isChecked ? fields : List.of(), unique(names), isText);
    }

    /** Returns the name of each column. Spaces around a name count only in quotes. */
    private static List<String> names(Utf8 header, CsvDialect dialect, FieldSplitter splitter) {
        List<String> names = new ArrayList<>(dialect.has(Trait.ROW_NAMES) ? List.of("") : List.of());
        splitter.split(header, (index, text, isQuoted) -> {
            String field = text.toString(UTF_8);
            String name = index == 0 && dialect.has(Trait.HEADER_IN_COMMENT) ? field.replaceFirst("^#+", "") : field;
            names.add(isQuoted || dialect.has(Trait.VERBATIM) ? name : name.strip());
        });
        while (dialect.has(Trait.TRAILING_SEPARATORS)
                && names.size() > 1
                && names.getLast().isEmpty()) {
            names.removeLast();
        }
        return names;
    }

    /**
     * Names an empty field by its position, and numbers all fields that are equal, so that none passes for the only
     * one.
     */
    static List<String> unique(List<String> fields) {
        Set<String> taken = new HashSet<>();
        Set<String> repeated = new HashSet<>();
        fields.stream().filter(field -> !taken.add(field)).forEach(repeated::add);
        List<String> names = new ArrayList<>();
        Map<String, Integer> nextNumbers = new HashMap<>();
        for (String field : fields) {
            String name = field;
            if (field.isEmpty() || repeated.contains(field)) {
                int number = field.isEmpty() ? names.size() : nextNumbers.getOrDefault(field, 1);
                do {
                    name = field.isEmpty() ? position(number++, fields.size()) : field + "_" + number++;
                } while (!taken.add(name));
                nextNumbers.put(field, number);
            }
            names.add(name);
        }
        return names;
    }

    /** Names a column as DuckDB does: from 0, and with as many digits as the last. */
    private static String position(int index, int count) {
        String digits = String.valueOf(index);
        return "column" + "0".repeat(Math.max(0, String.valueOf(count - 1).length() - digits.length())) + digits;
    }

    /** Refuses a name with bytes that the encoding does not define. As in a row, only the columns in use count. */
    void checkName(int column, CsvDialect dialect, String fileName) throws FormatException {
        if (!isText && columns.get(column).indexOf('\ufffd') >= 0) {
            throw new FormatException("file " + fileName + " has a header that is not " + dialect.charset() + " ("
                    + dialect.spelling().encodingAdvice() + ")");
        }
    }

    List<String> columns() {
        return columns;
    }

    /** Returns false if no repeated header starts with the field {@code bytes[start..end)}, which may be quoted. */
    boolean mayStartWith(byte[] bytes, int start, int end) {
        int quote = start < end && bytes[start] == '"' ? 1 : 0;
        int length = end - start - 2 * quote;
        int first = length == 0 ? 0 : bytes[start + quote] & 0xff;
        return (lengths[first] >>> length & 1) != 0
                && (first == 0xef || fields.contains(new String(bytes, start + quote, length, UTF_8)));
    }

    /** Returns false if no repeated header starts with a field. */
    boolean mayBeRepeatedBy(String first) {
        return first.startsWith(BOM) || fields.contains(first);
    }

    /** Returns whether a well-formed record has the names of the header, in any order unless they are numbers. */
    boolean isRepeatedBy(Utf8 record, FieldSplitter splitter) {
        if (fields.isEmpty()) {
            return false;
        }
        List<String> row = splitter.texts(record);
        if (row.size() != fields.size()) {
            return false;
        } else if (row.get(0).startsWith(BOM)) {
            row.set(0, row.get(0).substring(1).replaceFirst("^\"(.*)\"$", "$1"));
        }
        return fields.contains(row.get(0))
                && (row.equals(fields)
                        || (row.stream()
                                        .sorted()
                                        .toList()
                                        .equals(fields.stream().sorted().toList())
                                && !fields.stream().allMatch(field -> field.matches("[0-9]*"))));
    }

    /** Returns whether a repeated header has its columns in the order of the first one. */
    boolean hasSameOrder(Utf8 record, FieldSplitter splitter) {
        List<String> row = splitter.texts(record);
        return row.subList(1, row.size()).equals(fields.subList(1, fields.size()));
    }

    /** Returns whether a file has the name of a part of a job's output. */
    static boolean isPart(String fileName) {
        return PART.matcher(fileName).find();
    }
}
