package dev.jangada.benchmarks.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The benchmark jobs in SQL, run by DuckDB in this process on all cores. */
public final class DuckJobs {
    private static final String LINES = "delim = '\t', header = false, quote = '', escape = ''";
    private static final String WRITTEN = "(format csv, delimiter '\t', header false)";

    private DuckJobs() {}

    /**
     * Runs one job.
     *
     * @param args the job name, the input directory or SQL file, the output file and the number of iterations
     */
    public static void main(String[] args) throws SQLException, IOException {
        try (Connection database = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = database.createStatement()) {
            switch (args[0]) {
                case "wordcount" -> wordCount(statement, args[1], args[2]);
                case "sort" -> sort(statement, args[1], args[2]);
                case "kmeans" -> kMeans(statement, args[1], args[2], Integer.parseInt(args[3]));
                case "visits" -> visits(statement, args[1], args[2]);
                case "pagerank" -> pageRank(statement, args[1], args[2], Integer.parseInt(args[3]));
                case "tf-idf" -> tfIdf(statement, args[1], args[2]);
                case "script" -> script(statement, args[1], args[2]);
                default -> throw new IllegalArgumentException("no such job: " + args[0]);
            }
        }
    }

    /** Runs the statements of a file, and writes the result of the last one as CSV. */
    private static void script(Statement sql, String file, String output) throws SQLException, IOException {
        List<String> statements = List.of(Files.readString(Path.of(file)).split(";", -1));
        for (String statement : statements.subList(0, statements.size() - 1)) {
            sql.execute(statement);
        }
        sql.execute("copy (" + statements.get(statements.size() - 1) + ") to '" + output + "' (format csv, header)");
    }

    private static void wordCount(Statement sql, String input, String output) throws SQLException {
        sql.execute("copy (select word, count(*) from (select unnest(string_split(line, ' ')) as word from "
                + table(input + "/*", "'line': 'VARCHAR'") + ") group by word) to '" + output + "' " + WRITTEN);
    }

    private static void sort(Statement sql, String input, String output) throws SQLException {
        sql.execute("copy (from " + table(input + "/*", "'line': 'VARCHAR'") + " order by line) to '" + output
                + "' (format csv, delimiter '\t', header false, quote '', escape '')");
    }

    /** Puts the centres into the text of each query, which is faster than a cross join. */
    private static void kMeans(Statement sql, String input, String output, int rounds) throws SQLException {
        sql.execute("create table points as from " + table(input + "/points.tsv", "'x': 'DOUBLE', 'y': 'DOUBLE'"));
        sql.execute("create table centres as select row_number() over (order by id) as number, * from "
                + table(input + "/centres.tsv", "'id': 'VARCHAR', 'x': 'DOUBLE', 'y': 'DOUBLE'"));
        for (int i = 0; i < rounds; i++) {
            List<String> distances = new ArrayList<>();
            List<String> names = new ArrayList<>();
            StringBuilder cases = new StringBuilder();
            try (ResultSet centres = sql.executeQuery("select number, x, y from centres order by number")) {
                while (centres.next()) {
                    String name = "d" + centres.getLong(1);
                    String dx = "(x - '" + centres.getDouble(2) + "'::double)";
                    String dy = "(y - '" + centres.getDouble(3) + "'::double)";
                    distances.add(dx + " * " + dx + " + " + dy + " * " + dy + " as " + name);
                    names.add(name);
                    cases.append(" when " + name + " = best then " + centres.getLong(1));
                }
            }
            sql.execute("update centres set x = means.x, y = means.y from (select case" + cases
                    + " end as nearest, avg(x) as x, avg(y) as y from (select *, least(" + String.join(", ", names)
                    + ") as best from (select x, y, " + String.join(", ", distances)
                    + " from points)) group by nearest) as means where number = nearest");
        }
        sql.execute("copy (select id, x, y from centres) to '" + output + "' " + WRITTEN);
    }

    private static void visits(Statement sql, String input, String output) throws SQLException {
        String visits = table(input + "/visits.tsv", "'visitor': 'VARCHAR', 'url': 'VARCHAR', 'time': 'BIGINT'");
        String users = table(input + "/users.tsv", "'name': 'VARCHAR', 'country': 'VARCHAR'");
        sql.execute("copy (select country, url, count(*) from " + visits + " join " + users
                + " on visitor = name group by country, url) to '" + output + "' " + WRITTEN);
    }

    private static void pageRank(Statement sql, String input, String output, int rounds) throws SQLException {
        sql.execute("create table links as from "
                + table(input + "/links.tsv", "'origin': 'VARCHAR', 'target': 'VARCHAR'"));
        sql.execute("create table degrees as select origin, count(*) as links from links group by origin");
        sql.execute("create table ranks as select page, 1.0::double as rank"
                + " from (select origin as page from links union select target from links)");
        for (int i = 0; i < rounds; i++) {
            sql.execute(
                    "create table next as select page, 0.15 + 0.85 * coalesce(given, 0) as rank from ranks left join"
                            + " (select target, sum(share) as given from links join"
                            + " (select origin, rank / links as share from ranks join degrees on page = origin)"
                            + " using (origin) group by target) on page = target");
            sql.execute("drop table ranks");
            sql.execute("alter table next rename to ranks");
        }
        sql.execute("copy ranks to '" + output + "' " + WRITTEN);
    }

    private static void tfIdf(Statement sql, String input, String output) throws SQLException {
        sql.execute("create table found as select word, document, count(*) as times from (select filename as document,"
                + " unnest(string_split(translate(content, chr(10), ' '), ' ')) as word from read_text('" + input
                + "/*')) where word <> '' group by word, document");
        sql.execute("copy (select word, document, times * ln((select count(distinct document) from found) / documents)"
                + " from found join (select word, count(*) as documents from found group by word) using (word)) to '"
                + output + "' " + WRITTEN);
    }

    private static String table(String file, String columns) {
        return "read_csv('" + file + "', " + LINES + ", columns = {" + columns + "})";
    }
}
