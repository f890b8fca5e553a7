package dev.jangada.integration.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code examples/jdbc} against a real PostgreSQL server, and makes an attempt fail after it has committed rows.
 */
@Tag("processes")
class JdbcExampleIT {

    private static final Path INSTALLED = Path.of("/usr/lib/postgresql");

    /** The sequence is not rolled back, so exactly one write fails: one in the second batch of the first attempt. */
    private static final String TABLES = """
            CREATE TABLE orders AS SELECT id, 'c' || id % 2500 AS customer, (id / 100.0)::numeric(9, 2) AS amount FROM generate_series(1, 10000) id;
            CREATE TABLE totals (customer text PRIMARY KEY, orders bigint, amount numeric(12, 2));
            CREATE SEQUENCE writes;
            CREATE FUNCTION fail_once() RETURNS trigger LANGUAGE plpgsql AS
                $$ BEGIN IF nextval('writes') = 1500 THEN RAISE 'injected'; END IF; RETURN NEW; END $$;
            CREATE TRIGGER fail_once BEFORE INSERT ON totals FOR EACH ROW EXECUTE FUNCTION fail_once();
            """;

    @TempDir
    private Path directory;

    @Test
    void repeatedAttemptsStoreEachTotalOnce() throws Exception {
        Path programs = programs();
        int port;
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        Path secrets = Files.createDirectories(directory.resolve("secrets/" + System.getProperty("user.name")));
        Path password = Files.writeString(secrets.resolve("warehouse-password"), "pelican\n");
        postgres(programs.resolve("initdb"), "-U", "test", "-A", "password", "--pwfile=" + password, "--no-sync");
        postgres(
                programs.resolve("pg_ctl"),
                "-w",
                "-l",
                directory + "/server.log",
                "-o",
                "-F -p " + port + " -k " + directory,
                "start");
        String url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test";
        try (Connection connection = DriverManager.getConnection(url, null, "pelican");
                Statement sql = connection.createStatement()) {
            sql.execute(TABLES);
            Path driver = Path.of(connection
                    .getClass()
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());

            run(List.of(
                    "env",
                    "JANGADA_SECRET_DIR=" + secrets.getParent(),
                    System.getProperty("jangada.launcher"),
                    "run",
                    "../../examples/jdbc/CustomerTotals.java",
                    "--library",
                    driver.toString(),
                    "--arg",
                    "url=" + url,
                    "--arg",
                    "last-id=9000"));

            assertThat(number(sql, "SELECT last_value FROM writes")).isEqualTo(1_500 + 2_500);
            assertThat(number(sql, "SELECT count(*) FROM totals")).isEqualTo(2_500);
            assertThat(number(
                            sql,
                            "SELECT count(*) FROM (SELECT customer, count(*), sum(amount) FROM orders WHERE"
                                    + " id <= 9000 GROUP BY customer EXCEPT TABLE totals) wrong"))
                    .isZero();
        } finally {
            postgres(programs.resolve("pg_ctl"), "-m", "immediate", "stop");
        }
    }

    private static Path programs() throws IOException {
        try (Stream<Path> versions = Files.isDirectory(INSTALLED) ? Files.list(INSTALLED) : Stream.empty()) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.exists(bin.resolve("initdb")))
                    .findFirst()
                    .orElseThrow(Tool.POSTGRESQL::missing);
        }
    }

    /** PostgreSQL refuses to run as root. */
    private void postgres(Path program, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                "root".equals(System.getProperty("user.name"))
                        ? List.of("runuser", "-u", "postgres", "--")
                        : List.of());
        command.addAll(List.of(program.toString(), "-D", directory + "/data"));
        command.addAll(List.of(arguments));
        run(command);
    }

    private void run(List<String> command) throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        int code = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        assertThat(code).as(Files.readString(log)).isZero();
    }

    private static long number(Statement sql, String query) throws SQLException {
        try (ResultSet result = sql.executeQuery(query)) {
            result.next();
            return result.getLong(1);
        }
    }
}
