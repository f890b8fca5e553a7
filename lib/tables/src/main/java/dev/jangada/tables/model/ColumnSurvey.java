package dev.jangada.tables.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.text.PrintableText;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds out how an input spells the columns of a record, by noting the names that readers ask about. It reads the
 * headers or the first rows of a few files. In JSON, it reads on until it has seen the member of each {@code Optional},
 * because a misspelled one would be empty in all rows. Owned by one thread.
 */
public final class ColumnSurvey extends Spellings implements ReadFormat.Survey {

    private static final int SAMPLE_FILES = 8;
    private static final int SAMPLE_ROWS = 10_000;

    /** One task searches for a rare member, and the job waits for it. */
    private static final int MAX_FILES = 1_000;

    private static final long MAX_BYTES = 1L << 30;
    private static final int MAX_NAMES = 1_000;

    /** Opens a reader of all rows, good or bad. */
    public interface Opener {
        ReadFormat.Reader<?> open(InputRange file, Spellings spellings) throws IOException;
    }

    /** A field that members must provide, and the names of those that match it, in all files and in the current one. */
    private record Wanted(String path, Shape.Field field, Set<String> names, Set<String> namesInFile) {}

    private final List<ListedFile> files;
    private final Opener opener;
    private final boolean allowsMissing;
    private final Map<String, Wanted> wanted = new LinkedHashMap<>();

    /** The matching names in headers, by the full name of the field. */
    private final Map<String, Set<String>> headers = new HashMap<>();

    /** The names of members, by the enclosing column. */
    private final Map<String, Set<String>> members = new HashMap<>();

    /** The fields for which some file has only a similar member. With the exact one, its rows would have no value. */
    private final Set<String> respelled = new TreeSet<>();

    private final Set<String> notes = new TreeSet<>();
    private int opened;
    private long bytes;
    private boolean hasRowsOfMembers;
    private boolean isDamaged;

    /** Starts a survey. The sample is spread over the input, whose columns may have changed with time. */
    public ColumnSurvey(List<ListedFile> all, boolean allowsMissing, Opener opener) {
        super("");
        List<ListedFile> filled = all.stream().filter(file -> file.length() > 0).toList();
        int last = filled.size() - 1;
        this.files = IntStream.concat(
                        IntStream.range(0, last < 0 ? 0 : SAMPLE_FILES).map(i -> i * last / (SAMPLE_FILES - 1)),
                        IntStream.rangeClosed(0, last))
                .distinct()
                .limit(MAX_FILES)
                .mapToObj(filled::get)
                .toList();
        this.allowsMissing = allowsMissing;
        this.opener = opener;
    }

    @Override
    public Optional<ListedFile> next() {
        return opened < files.size() && (opened < SAMPLE_FILES || isSearching())
                ? Optional.of(files.get(opened))
                : Optional.empty();
    }

    private boolean isSearching() {
        return !isDamaged && bytes < MAX_BYTES && wanted.values().stream().anyMatch(this::isLacking);
    }

    private boolean isLacking(Wanted each) {
        return !allowsMissing
                && each.names().isEmpty()
                && each.field().shape().isOptional()
                && !headers.containsKey(
                        ColumnNames.child(each.path(), each.field().column()));
    }

    @Override
    public void read(InputRange file) throws IOException {
        long before = bytes;
        int sample = opened++ < SAMPLE_FILES ? SAMPLE_ROWS : 0;
        hasRowsOfMembers = false;
        try (ReadFormat.Reader<?> rows = opener.open(file, this)) {
            for (long row = 0;
                    hasRowsOfMembers && ((row < sample && !isExact()) || isSearching()) && rows.next();
                    row++) {
                bytes = before + rows.bytesRead();
            }
        } catch (FormatException e) {
            isDamaged = true; // The task that reads this file reports it.
        }
        wanted.forEach((column, each) -> {
            // A name such as _id is another column wherever it is.
            each.namesInFile()
                    .removeIf(name ->
                            name.startsWith("_") && !name.equals(each.field().column()));
            if (!each.namesInFile().isEmpty()
                    && !each.namesInFile().contains(each.field().column())) {
                respelled.add(column);
            }
            each.namesInFile().clear();
        });
    }

    private boolean isExact() {
        return wanted.values().stream()
                .allMatch(each -> each.namesInFile().contains(each.field().column()));
    }

    @Override
    List<Integer> columns(String path, Shape.Field field, ColumnNames fields, ColumnNames columns) {
        List<Integer> matches = super.columns(path, field, fields, columns);
        for (int index : columns.alike(field.column())) {
            String name = columns.get(index);
            if (!matches.isEmpty()) {
                Set<String> seen =
                        headers.computeIfAbsent(ColumnNames.child(path, field.column()), key -> new TreeSet<>());
                seen.add(name);
                // A header with two names shows that they are two columns. So does a name such as _id anywhere.
                seen.stream()
                        .filter(other -> !other.equals(field.column()) && seen.contains(field.column()))
                        .filter(other ->
                                other.startsWith("_") || (columns.contains(other) && columns.contains(field.column())))
                        .forEach(other -> notes.add(OTHER + ColumnNames.child(path, other)));
                if (seen.contains(field.column())) {
                    notes.remove(PREFIXED + ColumnNames.child(path, field.column()));
                } else if (name.startsWith("_")) {
                    notes.add(PREFIXED + ColumnNames.child(path, field.column()));
                }
            }
        }
        return matches;
    }

    @Override
    void check(Scan scan, String path, Shape.Field field, ColumnNames fields, ColumnNames columns) {}

    @Override
    public void expect(String path, Shape.Field field, boolean isInDirectory) {
        hasRowsOfMembers = true;
        if (isInDirectory) {
            headers.putIfAbsent(field.column(), new TreeSet<>());
        }
        wanted.putIfAbsent(
                ColumnNames.child(path, field.column()), new Wanted(path, field, new TreeSet<>(), new TreeSet<>()));
    }

    @Override
    public int member(Scan scan, String path, List<Shape.Field> fields, ColumnNames columns, String name) {
        Set<String> names = members.computeIfAbsent(path, key -> new TreeSet<>());
        if (names.size() < MAX_NAMES) {
            names.add(name);
        }
        int index = field(fields, columns, name);
        Wanted match = index < 0
                ? null
                : wanted.get(ColumnNames.child(path, fields.get(index).column()));
        if (match != null) {
            match.names().add(name);
            match.namesInFile().add(name);
        }
        return index;
    }

    @Override
    public String result() throws FormatException {
        for (Map.Entry<String, Wanted> entry : wanted.entrySet()) {
            Wanted each = entry.getValue();
            String column = PrintableText.quoted(entry.getKey());
            if (isLacking(each) && members.containsKey(each.path()) && !isDamaged) {
                boolean isAll = bytes < MAX_BYTES && opened < MAX_FILES;
                throw new FormatException("no row" + (isAll ? "" : " in the first GiB or the first 1,000 files")
                        + " of the input has the member " + column + "; the nearest names are "
                        + nearest(each.field().column(), members.getOrDefault(each.path(), Set.of()))
                        + ": rename the component, or name its member with @Column. If all rows may lack"
                        + " it, call allowMissingColumns()");
            } else if (each.names().isEmpty()) {
                notes.add(UNSEEN + entry.getKey());
            } else if (!each.names().contains(each.field().column()) || respelled.contains(entry.getKey())) {
                if (each.names().size() > 1) {
                    throw new FormatException("the input has several members that match " + column + " ("
                            + ColumnNames.list(List.copyOf(each.names())) + "): name one exactly with @Column");
                }
                notes.add(CHOSEN
                        + ColumnNames.child(each.path(), each.names().iterator().next()));
            }
        }
        return notes.stream().map(note -> URLEncoder.encode(note, UTF_8)).collect(Collectors.joining("&", "&", ""));
    }

    /** Lists the names that share the most pairs of letters with a column. */
    private static String nearest(String column, Set<String> names) {
        String own = ColumnNames.normalize(column);
        return ColumnNames.list(names.stream()
                .sorted(Comparator.comparingLong(name -> -IntStream.range(1, own.length())
                        .filter(i -> ColumnNames.normalize(name).contains(own.substring(i - 1, i + 1)))
                        .count()))
                .limit(5)
                .toList());
    }
}
