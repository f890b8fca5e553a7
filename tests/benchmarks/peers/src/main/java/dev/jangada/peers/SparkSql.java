package dev.jangada.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.spark.sql.SparkSession;

/** Runs a SQL script with Spark in local mode on all cores. */
public final class SparkSql {
    private SparkSql() {}

    /**
     * Runs the statements of a file, and writes the result of the last one as CSV.
     *
     * @param args the file and the output directory
     */
    public static void main(String[] args) throws IOException {
        String[] statements = Files.readString(Path.of(args[0])).split(";");
        try (SparkSession spark = SparkSession.builder()
                .master("local[*]")
                .config("spark.ui.enabled", false)
                .config("spark.log.level", "ERROR")
                .config("spark.sql.warehouse.dir", Path.of(args[0]).resolveSibling("spark-warehouse").toString())
                .getOrCreate()) {
            for (int i = 0; i < statements.length - 1; i++) {
                spark.sql(statements[i]);
            }
            spark.sql(statements[statements.length - 1]).write().option("header", true).csv(args[1]);
        }
    }
}
