package dev.jangada.integration.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.UserShell;
import dev.jangada.storage.routing.Storages;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Spark writes tables that we read, and reads the tables that we write. */
@LongForm
class SparkIcebergIT {
    private static final String RUNTIME = "org.apache.iceberg:iceberg-spark-runtime-4.1_2.13:1.12.0";

    /** Each table of Spark is copied by a job, into a new table and into one that Spark has created. */
    private static final String SCRIPT = """
            import glob, subprocess, sys
            from pyspark.sql import SparkSession
            spark = (
                SparkSession.builder.master("local[1]")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.ui.enabled", "false")
                .config("spark.sql.shuffle.partitions", "1")
                .config("spark.driver.extraClassPath", glob.glob("iceberg-spark-*.jar")[0])
                .config("spark.sql.extensions", "org.apache.iceberg.spark.extensions.IcebergSparkSessionExtensions")
                .config("spark.sql.catalog.local", "org.apache.iceberg.spark.SparkCatalog")
                .config("spark.sql.catalog.local.type", "hadoop")
                .config("spark.sql.catalog.local.cache-enabled", "false")
                .config("spark.sql.catalog.local.warehouse", sys.argv[1])
                .getOrCreate()
            )
            def rows(table, condition="true"):
                return spark.sql(f"SELECT * FROM local.db.{table} WHERE {condition} ORDER BY id").collect()
            def copy(source, target, *options):
                subprocess.run(["jangada", "sql", f"FROM 'iceberg://local/db/{source}'", "--output", f"iceberg://local/db/{target}", *options], check=True)
            for version in 2, 3:
                name = f"v{version}"
                table = f"local.db.{name}"
                spark.sql(f\"""CREATE TABLE {table} (id int, `the name` string, at timestamp, local timestamp_ntz, day date,
                    price decimal(9, 2), ratio float, raw binary, point struct<x: int, old: string>, tags array<string>,
                    counts map<string, int>) PARTITIONED BY (days(at), bucket(2, id))
                    TBLPROPERTIES ('format-version' = '{version}', 'write.delete.mode' = 'merge-on-read')\""")
                spark.sql(f\"""INSERT INTO {table} SELECT id, nullif('né' || id % 7, 'né0'), timestamp_seconds(id * 500 - 90000),
                    TIMESTAMP_NTZ '2026-03-29 02:30:00', DATE '1500-01-01', id / 4, id / 3, X'00FF',
                    IF(id % 5 = 0, NULL, struct(id, 'o')), array('a', NULL), map('k', id) FROM range(400)\""")
                for change in (
                    "RENAME COLUMN `the name` TO label", "ALTER COLUMN id TYPE bigint", "ALTER COLUMN ratio TYPE double",
                    "ALTER COLUMN price TYPE decimal(20, 2)", "DROP COLUMN point.old", "ADD COLUMN point.y int",
                    "ADD PARTITION FIELD label",
                ):
                    spark.sql(f"ALTER TABLE {table} {change}")
                spark.sql(f"INSERT INTO {table} (id, label) VALUES (5000000000, 'late')")
                spark.sql(f"DELETE FROM {table} WHERE id % 3 = 1")
                spark.sql(f\"""CREATE TABLE {table}_own PARTITIONED BY (months(at), truncate(2, label), bucket(3, id))
                    TBLPROPERTIES ('format-version' = '{version}') AS SELECT * FROM {table} WHERE id < 9\""")
                copy(name, name + "_new", "--partition-by", "day(at),label")
                copy(name, name + "_own", "--replace-partitions")
                for condition in "true", "id = 200", "label = 'né3' AND at < TIMESTAMP '1970-01-01 00:00:00Z'", "label IS NULL", "price > 90":
                    assert rows(name, condition) == rows(name + "_new", condition) == rows(name + "_own", condition) != [], condition
            spark.sql("CREATE TABLE local.db.flat AS SELECT id, label, at, local, day, CAST(price AS decimal(9, 2)) price, ratio FROM local.db.v2")
            copy("flat", "flat_new")
            for condition in "true", "id = 200", "label = 'né3'", "price > 90":
                assert rows("flat", condition) == rows("flat_new", condition) != [], condition
            """;

    @RegisterExtension
    static final Catalogs catalogs = new Catalogs();

    @Test
    void rowsAreEqualInBothDirections(@TempDir Path directory) throws IOException {
        Tool.PYSPARK.require();
        Path java = Tool.JDK_17.require().resolve("../..").normalize(); // Spark 4.1 reads no files on Java 25.
        UserShell shell = new UserShell(directory, Tool.PYSPARK);
        shell.write("exchange.py", SCRIPT);
        shell.succeed(Path.of(System.getProperty("maven.home", ""), "bin", "mvn") + " -B -q"
                + " org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy -DoutputDirectory=. -Dartifact="
                + RUNTIME);

        shell.succeed(String.join(
                " ",
                "JANGADA_JAVA_HOME=" + System.getProperty("java.home"),
                "JAVA_HOME=" + java,
                "JANGADA_CATALOG_DIR=" + catalogs.settings(),
                "python3 exchange.py " + catalogs.local()));

        assertThat(Storages.byPath().list("iceberg://local/db/v3"))
                .anyMatch(file -> file.path().contains(".puffin"));
    }
}
