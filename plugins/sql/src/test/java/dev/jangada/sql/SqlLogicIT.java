package dev.jangada.sql;

import static dev.jangada.sql.duck.SqlText.identifier;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.engine.task.TaskException;
import dev.jangada.testsupport.LongForm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the queries of DuckDB's own test files, with each table in several Parquet files. The statements of a file build
 * its tables in another database. A query counts if it reads a table, and DuckDB answers it on the files.
 * {@code -Dsql.tests} selects other directories.
 */
@LongForm
class SqlLogicIT {
    private static final String DIRECTORIES =
            "aggregate,collate,cte,filter,join,limit,order,pivot,projection,setops,subquery,topn,types,window";
    private static final Pattern UNSUITABLE_FILE =
            Pattern.compile("(?im)^(load|mode skip|require (?!json|icu|parquet|vector|no))|\\d{6,}\\s*[,)]\\s*(as"
                    + " )?\\w*\\(|range\\([^)]*[\\d_]{6}|series\\([^)]*[\\d_]{6}");
    private static final Pattern RANDOM =
            Pattern.compile("(?i)random|uuid|sample|now\\(|current_|reservoir|explain|stats\\(");

    private final Map<String, Integer> outcomes = new TreeMap<>();

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void noAnswerIsWrong() throws Exception {
        for (String name : System.getProperty("sql.tests", DIRECTORIES).split(",", -1)) {
            try (Stream<Path> files = Files.walk(DuckDbSource.resolve("test/sql/" + name))) {
                for (Path file : files.filter(each -> each.toString().endsWith(".test"))
                        .sorted()
                        .toList()) {
                    run(file);
                }
            }
            System.out.println(name + ": " + outcomes);
        }
        assertThat(outcomes).doesNotContainKey("wrong");
        assertThat(outcomes.get("right"))
                .isGreaterThan(outcomes.values().stream().mapToInt(n -> n).sum() * 95 / 100);
    }

    private void run(Path file) throws Exception {
        String text = new String(Files.readAllBytes(file), UTF_8).replaceAll("(?m)^#.*\n", "");
        if (UNSUITABLE_FILE.matcher(text).find()) {
            return;
        }
        try (Oracle source = new Oracle(directory);
                Oracle oracle = new Oracle(directory)) {
            Set<String> current = new HashSet<>();
            for (String record : text.split("\n\\s*\n", -1)) {
                String sql = record.strip().replaceFirst(".*\n", "").split("\n----", -1)[0];
                try {
                    if (record.strip().startsWith("statement ok")
                            && sql.matches("(?is)(create|insert|drop|update|delete|alter)\\b.*")) {
                        current.clear();
                        source.execute(sql);
                    } else if (record.strip().startsWith("query")
                            && !RANDOM.matcher(sql).find()
                            && export(source, oracle, sql, current)) {
                        oracle.answer(sql);
                        outcomes.merge(
                                compare(oracle, sql, file.getFileName() + ": " + sql.replaceAll("\\s+", " ")),
                                1,
                                Integer::sum);
                    }
                } catch (SQLException needsMoreThanTables) {
                    current.clear();
                }
            }
        }
    }

    /** Writes the tables that a query mentions, unless they are current, and returns whether there are any. */
    private static boolean export(Oracle source, Oracle oracle, String query, Set<String> current) throws Exception {
        List<String> names = source.execute("SHOW TABLES").stream()
                .map(row -> row.get(0))
                .filter(name -> query.matches("(?is).*\\b" + Pattern.quote(name) + "\\b.*"))
                .toList();
        for (String name : names) {
            if (current.add(name)) {
                oracle.tables().keySet().removeIf(name::equalsIgnoreCase);
                oracle.table(name, source.write("FROM " + identifier(name), 3), "parquet", "");
            }
        }
        return !names.isEmpty();
    }

    private String compare(Oracle oracle, String query, String label) throws Exception {
        long splitBytes = 1;
        for (var table : oracle.tables().entrySet()) {
            splitBytes = Math.max(
                    splitBytes,
                    query.toLowerCase(Locale.ROOT).contains(table.getKey().toLowerCase(Locale.ROOT))
                            ? Files.size(table.getValue().resolve("1.parquet"))
                            : 0);
        }
        String outcome = "right";
        String detail = "";
        for (QueryRun run : List.of(QueryRun.hashing(splitBytes), QueryRun.broadcasting(splitBytes))) {
            try {
                QueryRun.Result result = run.run(query, oracle);
                Optional<String> difference = oracle.difference(query, result.rows(), false);
                if (difference.isPresent()) {
                    outcome = dependsOnRowOrder(oracle, query) ? "ambiguous" : "wrong";
                    detail = difference.get();
                    break;
                } else if (result.fellBack()) {
                    outcome = "right with a fallback";
                    detail = result.notes().toString();
                }
                if (!result.names().toString().contains("join")) {
                    break;
                }
            } catch (TaskException e) {
                outcome = "refused";
                detail = String.valueOf(e.getMessage()).replace('\n', ' ');
            }
        }
        if (!detail.isEmpty()) {
            System.out.println(outcome + "\t" + detail + "\t" + label);
        }
        return outcome;
    }

    /** Returns whether DuckDB itself gives another answer when the rows of the tables are in another order. */
    private boolean dependsOnRowOrder(Oracle oracle, String query) throws Exception {
        for (String order : List.of("-row_number() OVER ()", "hash(row_number() OVER ())", "ALL")) {
            try (Oracle shuffled = new Oracle(directory)) {
                for (String name : oracle.tables().keySet()) {
                    shuffled.table(
                            name, oracle.write("FROM " + identifier(name) + " ORDER BY " + order, 1), "parquet", "");
                }
                if (oracle.difference(query, shuffled.answer(query), false).isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }
}
