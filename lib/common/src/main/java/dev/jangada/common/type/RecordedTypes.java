package dev.jangada.common.type;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The types that the writers of a CSV or JSON table have recorded, because the text does not show them. The manifest of
 * an output has the union for each of its tables. {@code docs/internals/formats/output.md} describes the entries. Owned
 * by one thread.
 *
 * <p>A full set keeps the entries that sort first, which are those of the outer columns. A union therefore does not
 * depend on how the rows were divided among tasks.
 */
public final class RecordedTypes {
    /** Objects that serve as maps have no limit on the names of their members. */
    public static final int MAX_ENTRIES = 2_000;

    /** The longest path that is recorded, in characters. */
    public static final int MAX_PATH_LENGTH = 250;

    /** The deepest path that is recorded. Its depth is one digit. */
    private static final int MAX_DEPTH = 9;

    private static final int MAX_TYPE_LENGTH = 30;

    /** The longest result of {@link #text}. */
    public static final int MAX_TEXT_LENGTH = MAX_ENTRIES * (MAX_PATH_LENGTH + MAX_TYPE_LENGTH + 2);

    private static final String SEPARATOR = "separator ";
    private static final String HEADER = "header ";
    private static final Pattern ESCAPE = Pattern.compile("%([0-9a-f]{4})");

    private final TreeSet<String> entries = new TreeSet<>();

    /** A writer of a part that knows the types of its values. */
    public interface Source {
        /** Returns the types of all values that were written. The engine calls it after it has closed the writer. */
        RecordedTypes recordedTypes();

        /** Returns a file with the same columns and no rows, if the format cannot write one without a record. */
        default Optional<byte[]> emptyFile() {
            return Optional.empty();
        }
    }

    /**
     * A place in a row. Immutable.
     *
     * @param depth 1 for a column, and one more for each list, map or record around the place
     * @param steps a slash and an escaped name for each level
     */
    public record Path(int depth, String steps) {
        /** The row itself. */
        public static final Path ROW = new Path(0, "");

        /** Returns the place of a member of the records in this place. */
        public Path member(String name) {
            StringBuilder escaped = new StringBuilder(steps).append('/');
            for (int i = 0; i < name.length(); i++) {
                char next = name.charAt(i);
                if (next <= ' ' || next > '~' || next == '/' || next == '*' || next == '%') {
                    escaped.append('%').append(Integer.toHexString(0x10000 | next), 1, 5);
                } else {
                    escaped.append(next);
                }
            }
            return new Path(depth + 1, escaped.toString());
        }

        /** Returns the place of the elements of the lists, or of the values of the maps, in this place. */
        public Path elements() {
            return new Path(depth + 1, steps + "/*");
        }

        private String prefix() {
            return depth + steps + " ";
        }
    }

    /** Records that a place has a value of a type. A path that is too long or too deep is left out. */
    public void add(Path path, String type) {
        if (path.depth() <= MAX_DEPTH && path.steps().length() < MAX_PATH_LENGTH) {
            addAll(List.of(path.prefix() + type));
        }
    }

    /** Records the layout of a CSV file, so that a reader need not guess it. */
    public void addCsvLayout(char separator, boolean hasHeader) {
        add(Path.ROW, SEPARATOR + (int) separator);
        add(Path.ROW, HEADER + hasHeader);
    }

    /** Returns the separator of all CSV files, if it is known. */
    public Optional<Character> separator() {
        return onlyValue(SEPARATOR).filter(code -> code.matches("[0-9]{1,4}")).map(code ->
                (char) Integer.parseInt(code));
    }

    /** Returns whether all CSV files have a header, if that is known. */
    public Optional<Boolean> hasHeader() {
        return onlyValue(HEADER).map(Boolean::parseBoolean);
    }

    private Optional<String> onlyValue(String prefix) {
        List<String> found =
                at(Path.ROW).stream().filter(each -> each.startsWith(prefix)).toList();
        return found.size() == 1 ? Optional.of(found.get(0).substring(prefix.length())) : Optional.empty();
    }

    /** Returns the names of the columns that have an entry. */
    public List<String> columns() {
        return entries.subSet("1/", "10").stream()
                .map(entry -> entry.substring(2, entry.indexOf(' ')))
                .distinct()
                .map(name -> ESCAPE.matcher(name)
                        .replaceAll(code ->
                                Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(code.group(1), 16)))))
                .toList();
    }

    /** Adds the {@link #entries} of another set. Those that no writer would produce are left out. */
    public void addAll(Collection<String> others) {
        for (String entry : others) {
            boolean isValid = entry.indexOf(' ') > 0
                    && entry.length() <= MAX_PATH_LENGTH + MAX_TYPE_LENGTH
                    && entry.chars().allMatch(c -> c >= ' ' && c <= '~');
            if (isValid && entries.add(entry) && entries.size() > MAX_ENTRIES) {
                entries.pollLast();
            }
        }
    }

    /** Returns all types of the values in a place, or none if they are not known. */
    public List<String> at(Path path) {
        String prefix = path.prefix();
        if (entries.size() == MAX_ENTRIES && entries.last().startsWith(prefix)) {
            return List.of(); // A further type of this place may have been dropped.
        }
        return entries.subSet(prefix, prefix + Character.MAX_VALUE).stream()
                .map(entry -> entry.substring(prefix.length()))
                .toList();
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns the entries in their order. Each is a line of ASCII. */
    public List<String> entries() {
        return List.copyOf(entries);
    }

    /** Returns the entries, separated by line feeds. */
    public String text() {
        return String.join("\n", entries);
    }
}
