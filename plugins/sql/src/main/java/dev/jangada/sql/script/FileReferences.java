package dev.jangada.sql.script;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.literal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.script.Tokens.Edit;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the paths and the reading functions in a script by the names of tables. The client makes these the inputs
 * of the job, so DuckDB touches no storage. Owned by one thread.
 */
public final class FileReferences implements Closeable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Set<String> EXTENSIONS =
            Set.of("parquet", "csv", "tsv", "json", "jsonl", "ndjson", "avro", "gz", "zst", "bz2", "txt");

    private final Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> given = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<ReaderCall, String> names = new LinkedHashMap<>();
    private final Path directory;
    private @Nullable Duck duck;

    /** Starts with the names of the tables that the user has given, and the directory of relative paths. */
    public FileReferences(Collection<String> tables, Path directory) {
        this.directory = directory;
        taken.addAll(tables);
        given.addAll(tables);
    }

    /** Returns whether DuckDB would take the name of a table for a path. */
    public static boolean isFileName(String name) {
        return name.contains("/")
                || (name.contains(".")
                        && EXTENSIONS.contains(
                                name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)));
    }

    /**
     * Returns a script with the macros and some queries of another, in which no file is named.
     *
     * @throws JobDefinitionException if a reading function has an argument that a job cannot follow
     */
    public String rewrite(List<Macro> macros, List<String> queries) throws IOException {
        List<String> statements = new ArrayList<>();
        for (Macro macro : macros) {
            String rewritten = rewrite(macro.body());
            boolean isTable = macro.definition().endsWith(macro.body());
            int skipped = isTable ? 0 : "SELECT ".length();
            String heading = macro.definition()
                    .substring(0, macro.definition().length() - macro.body().length() + skipped);
            statements.add("CREATE MACRO " + heading + rewritten.substring(skipped));
        }
        for (String query : queries) {
            statements.add(rewrite(query));
        }
        return String.join(";\n", statements);
    }

    private String rewrite(String query) throws IOException {
        // DuckDB exports no tree for an open pivot.
        Optional<OpenPivot> pivot = OpenPivot.in(query);
        if (pivot.isPresent()) {
            String marker = "open pivot " + query.length();
            return rewrite(pivot.get().withValues(List.of(marker))).replace(" IN (" + literal(marker) + ")", "");
        }
        Tokens tokens = Tokens.of(query);
        if (IntStream.range(0, tokens.size())
                .noneMatch(i -> ReaderCall.isReader(tokens.text(i))
                        || isFileName(tokens.content(i))
                        || isQuotedTable(tokens, i))) {
            return query; // A client then need not load DuckDB.
        }
        IntStream.range(0, tokens.size()).forEach(i -> taken.add(tokens.content(i)));
        JsonNode tree = JSON.readTree(duck().value("SELECT json_serialize_sql(" + literal(query) + ")"));
        Map<Integer, Edit> edits = new TreeMap<>();
        for (JsonNode node : tables(tree, new ArrayList<>())) {
            int at = tokens.atByte(node.path("query_location").asInt());
            boolean hasAlias = !node.path("alias").asText().isEmpty();
            while (hasAlias && tokens.is(at + 1, ":")) {
                at += 2; // An alias may come first.
            }
            if (ReaderCall.isReader(tokens.text(at)) && tokens.is(at + 1, "(")) {
                int end = tokens.afterBrackets(at + 1);
                ReaderCall call = ReaderCall.parse(tokens.text(at), tokens.slice(at + 2, end - 1), duck());
                edits.put(
                        at,
                        new Edit(
                                at,
                                end,
                                call.table(nameOf(call), directory) + (hasAlias ? "" : " AS " + tokens.text(at))));
            } else if (isFileName(node.path("table_name").asText()) || isQuotedTable(tokens, at)) {
                ReaderCall call = ReaderCall.of(node.path("table_name").asText());
                edits.put(
                        at,
                        new Edit(at, at + 1, nameOf(call) + (hasAlias ? "" : " AS " + identifier(call.baseName()))));
            }
        }
        return tokens.edited(List.copyOf(edits.values()));
    }

    private boolean isQuotedTable(Tokens tokens, int at) {
        return tokens.kind(at) == Tokens.Kind.STRING
                && tokens.is(at - 1, "from", "join")
                && !given.contains(tokens.content(at));
    }

    private static List<JsonNode> tables(JsonNode node, List<JsonNode> found) {
        if (List.of("BASE_TABLE", "TABLE_FUNCTION").contains(node.path("type").asText())
                && node.has("query_location")) {
            found.add(node);
        }
        node.forEach(child -> tables(child, found));
        return found;
    }

    private String nameOf(ReaderCall call) {
        return names.computeIfAbsent(call, absent -> {
            String base = call.baseName()
                    .chars()
                    .mapToObj(next -> next < 0x80 && Character.isLetterOrDigit(next) ? Character.toString(next) : "_")
                    .limit(30)
                    .collect(Collectors.joining("", "file_", ""));
            String name = base;
            for (int number = 2; !taken.add(name); number++) {
                name = base + "_" + number;
            }
            return name;
        });
    }

    private Duck duck() throws IOException {
        if (duck == null) {
            duck = Duck.forParsing();
        }
        return duck;
    }

    /** Returns the paths of each table that was found. */
    public SortedMap<String, List<String>> paths() {
        SortedMap<String, List<String>> paths = new TreeMap<>();
        names.forEach((call, name) -> paths.put(name, call.paths()));
        return paths;
    }

    /** Returns the options of the tables that were found, as {@code TABLE.OPTION}. */
    public SortedMap<String, String> options() {
        SortedMap<String, String> options = new TreeMap<>();
        names.forEach(
                (call, name) -> call.options().forEach((option, value) -> options.put(name + "." + option, value)));
        return options;
    }

    @Override
    public void close() throws IOException {
        if (duck != null) {
            duck.close();
        }
    }
}
