package dev.jangada.formats;

import dev.jangada.api.internal.text.PrintableText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognizes a header in a file that should have none. It would be a valid record if all components are text. */
final class TsvHeader {
    private static final int MAX_ROWS = 20;
    private static final Pattern NAME = Pattern.compile("[#\"]?[\\p{L}_][\\p{L}\\p{N}_ .()/%-]*+\"?");

    /** A number, a date, a time or an address. */
    private static final Pattern VALUE = Pattern.compile("[-+]?[0-9][-+0-9.,:/ TZ]*+|\\S+@\\S+|[a-z0-9]++://\\S++");

    /** Words that name columns far more often than they are values. */
    private static final Set<String> USUAL_NAMES = Set.of(("id name firstname lastname fullname surname user username"
                    + " userid login email phone address city town state country region zip code key value type category"
                    + " label title text description comment status date day time timestamp url link page path source"
                    + " target from to src dst word count amount price product item customer")
            .split(" "));

    private TsvHeader() {}

    /** Returns why the first line of a file is a header, as a clause. A single word may well be a record. */
    static Optional<String> reason(String first, List<String> components, Stream<String> others) {
        List<String> fields = fields(first);
        if (fields.size() < 2 || !fields.stream().allMatch(NAME.asMatchPredicate())) {
            return Optional.empty();
        }
        List<String> names = components.stream().map(TsvHeader::letters).toList();
        if (fields.stream().map(TsvHeader::letters).toList().equals(names)) {
            return Optional.of("it has the names of the components");
        }
        List<List<String>> rows = others.limit(MAX_ROWS)
                .map(TsvHeader::fields)
                .filter(row -> row.size() == fields.size())
                .toList();
        return IntStream.range(0, fields.size())
                .filter(i -> rows.size() > 1
                        && !Set.of("na", "n/a", "nan", "null", "none", "inf", "infinity")
                                .contains(letters(fields.get(i)))
                        && rows.stream()
                                .allMatch(row -> VALUE.matcher(row.get(i)).matches()))
                .mapToObj(i -> PrintableText.quoted(fields.get(i)) + " stands above numbers, dates or addresses")
                .findFirst()
                .or(() -> Optional.of("its fields are names of columns")
                        .filter(reason ->
                                isNaming(fields, names) && rows.stream().noneMatch(row -> isNaming(row, names))));
    }

    private static boolean isNaming(List<String> fields, List<String> components) {
        long named = fields.stream()
                .map(TsvHeader::letters)
                .distinct()
                .filter(field -> components.contains(field) || USUAL_NAMES.contains(field))
                .count();
        return 2 * named > fields.size();
    }

    private static List<String> fields(String line) {
        return Stream.of(line.split("\t", -1)).map(String::strip).toList();
    }

    private static String letters(String name) {
        return name.replaceAll("[-_ \"#]", "").toLowerCase(Locale.ROOT);
    }
}
