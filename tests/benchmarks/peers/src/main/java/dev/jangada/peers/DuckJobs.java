package dev.jangada.peers;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** The tabular benchmark jobs in SQL, run by DuckDB in this process on all cores. */
public final class DuckJobs {
    private static final String LINES = "delim = '\t', header = false, quote = '', escape = ''";
    private static final String WRITTEN = "(format csv, delimiter '\t', header false)";

    private DuckJobs() {}

    /**
     * Runs one job.
     *
     * @param args the job name, the input directory, the output file and the number of iterations
     */
    public static void main(String[] args) throws SQLException {
        try (Connection database = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = database.createStatement()) {
            switch (args[0]) {
                case "visits" -> visits(statement, args[1], args[2]);
                case "pagerank" -> pageRank(statement, args[1], args[2], Integer.parseInt(args[3]));
                case "tf-idf" -> tfIdf(statement, args[1], args[2]);
                default -> throw new IllegalArgumentException("no such job: " + args[0]);
            }
        }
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
