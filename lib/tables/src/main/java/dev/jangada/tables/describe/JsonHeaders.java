package dev.jangada.tables.describe;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.jangada.api.format.ListedFile;
import dev.jangada.tables.model.ColumnNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds what stands for the header of each JSON file, so that files disagree by the same rule in all formats. It is the
 * members that no file has in only some of its rows. Owned by one thread.
 */
final class JsonHeaders {
    /** A file with one row cannot show that a member is optional. So many sets of members in such files do. */
    private static final int VARIED_DOCUMENTS = 3;

    /** The objects of this many members of an object are compared too, down to this depth. */
    private static final int MAX_NESTED = 16;

    private static final int MAX_DEPTH = 3;

    /** The parts of one of our outputs count as one file, because any rows may end up in a part. */
    private final Map<String, Members> outputs = new LinkedHashMap<>();

    /** The first file with each set of members, apart for files with one row. */
    private final Map<Set<String>, String> tables = new LinkedHashMap<>();

    private final Map<Set<String>, String> documents = new LinkedHashMap<>();
    private final Set<String> optional = new HashSet<>();

    /** The pairs of names that differ only in case, and that some row has both of. */
    private final Set<Set<String>> together = new HashSet<>();

    private final Map<String, JsonHeaders> nested = new LinkedHashMap<>();

    /** Counts the rows of a file that have each member. */
    static final class Members {
        private final String file;
        private final Map<String, Long> counts = new LinkedHashMap<>();
        private final List<String> row = new ArrayList<>();
        private final Set<String> folded = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        private final Set<Set<String>> together = new HashSet<>();
        private final Map<String, Members> nested = new LinkedHashMap<>();
        private final int depth;
        private long rows;

        private Members(String file, int depth) {
            this.file = file;
            this.depth = depth;
        }

        /** Skips an object, and notes its names. */
        void read(JsonParser parser) throws IOException {
            row.clear();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                row.add(name);
                if (parser.nextToken() != JsonToken.START_ARRAY) {
                    readNested(name, parser);
                    continue;
                }
                for (var next = parser.nextToken(); next != null && !next.isStructEnd(); next = parser.nextToken()) {
                    readNested(name, parser);
                }
            }
        }

        /** Skips a value of a member. If it is an object, it counts as a row of that member. */
        private void readNested(String name, JsonParser parser) throws IOException {
            if (parser.isExpectedStartObjectToken()
                    && depth < MAX_DEPTH
                    && (nested.size() < MAX_NESTED || nested.containsKey(name))) {
                Members inner = nested.computeIfAbsent(name, absent -> new Members(file, depth + 1));
                inner.read(parser);
                inner.accept();
            } else {
                parser.skipChildren();
            }
        }

        /** Counts the object that was read last, which has turned out to be well-formed. */
        void accept() {
            rows++;
            for (String name : row) {
                if (counts.size() < ColumnNames.MAX_COLUMNS || counts.containsKey(name)) {
                    if (counts.merge(name, 1L, Long::sum) == 1) {
                        folded.add(name);
                    }
                }
            }
            if (folded.size() < counts.size()) {
                findOtherCases();
            }
        }

        private void findOtherCases() {
            Map<String, String> first = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            for (String name : row) {
                String other = first.putIfAbsent(name, name);
                if (other != null && !other.equals(name) && together.size() < ColumnNames.MAX_COLUMNS) {
                    together.add(Set.of(name, other));
                }
            }
        }
    }

    /** Returns the counter for the rows of a file. Call {@link #finish} after them. */
    Members start(ListedFile file) {
        return file.types().isEmpty()
                ? new Members(file.name(), 0)
                : outputs.computeIfAbsent(file.types(), absent -> new Members(file.name(), 0));
    }

    void finish(ListedFile file, Members members) {
        if (file.types().isEmpty()) {
            add(members);
        }
    }

    private void add(Members members) {
        together.addAll(members.together);
        members.nested.forEach((name, inner) -> {
            // One object among many rows shows nothing about its file.
            if (inner.rows > 1 || inner.rows == members.rows) {
                nested.computeIfAbsent(name, absent -> new JsonHeaders()).add(inner);
            }
        });
        members.counts.forEach((name, count) -> {
            if (count < members.rows) {
                optional.add(name);
            }
        });
        (members.rows > 1 ? tables : documents).putIfAbsent(new LinkedHashSet<>(members.counts.keySet()), members.file);
    }

    private void addOutputs() {
        outputs.values().forEach(this::add);
        outputs.clear();
    }

    /** Returns each member alone, and those that one row has in several cases. Call it after the last file. */
    List<Set<String>> members() {
        addOutputs();
        List<Set<String>> all = new ArrayList<>(together);
        Stream.concat(tables.keySet().stream(), documents.keySet().stream())
                .flatMap(Set::stream)
                .distinct()
                .forEach(name -> all.add(Set.of(name)));
        return all;
    }

    /** Returns for some members why their objects disagree between files. Call it after the last file. */
    Map<String, String> renamedFields() {
        addOutputs();
        Map<String, String> causes = new LinkedHashMap<>();
        nested.forEach((name, inner) -> inner.disagreement().ifPresent(cause -> causes.put(name, cause)));
        return causes;
    }

    private Optional<String> disagreement() {
        Map<Set<String>, String> headers = headers();
        Set<String> most = headers.keySet().stream()
                .max(Comparator.comparingInt(Set::size))
                .orElse(Set.of());
        return headers.keySet().stream()
                .filter(header -> !most.containsAll(header))
                .findFirst()
                .map(header -> "the fields " + ColumnNames.list(List.copyOf(most)) + " in file " + headers.get(most)
                        + ", but " + ColumnNames.list(List.copyOf(header)) + " in file " + headers.get(header))
                .or(() -> renamedFields().values().stream().findFirst());
    }

    /** Returns the first file with each header. Call it after the last file. */
    Map<Set<String>, String> headers() {
        addOutputs();
        Map<Set<String>, String> files = new LinkedHashMap<>(tables);
        if (documents.size() < VARIED_DOCUMENTS) {
            documents.forEach(files::putIfAbsent);
        }
        Map<Set<String>, String> headers = new LinkedHashMap<>();
        files.forEach((members, file) -> {
            Set<String> header = new LinkedHashSet<>(members);
            header.removeIf(optional::contains);
            headers.putIfAbsent(header, file);
        });
        return headers;
    }
}
