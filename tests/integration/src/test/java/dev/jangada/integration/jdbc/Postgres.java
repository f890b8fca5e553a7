package dev.jangada.integration.jdbc;

import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.storage.fs.FileTrees;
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
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs a PostgreSQL server. The user {@code test} needs no password, and {@code shop} needs one. */
public final class Postgres implements BeforeAllCallback, AfterAllCallback {
    public static final String PASSWORD = "pelican-of-the-shop";

    private static final Path INSTALLED = Path.of("/usr/lib/postgresql");

    private Path directory = Path.of("");
    private int port;
    private @Nullable Connection connection;

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        directory = Files.createTempDirectory("postgres");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        run("initdb", "-U", "test", "-A", "trust", "-E", "UTF8", "--locale=C", "--no-sync");
        Files.writeString(
                directory.resolve("data/pg_hba.conf"),
                "host all test 127.0.0.1/32 trust\nhost all all 127.0.0.1/32 scram-sha-256\n");
        run("pg_ctl", "-w", "-l", directory + "/log", "-o", "-F -h 127.0.0.1 -p " + port + " -k " + directory, "start");
        Class.forName("org.postgresql.Driver"); // DriverManager may have looked for drivers in the classes of a job.
        connection = DriverManager.getConnection(url());
        execute("CREATE USER shop SUPERUSER PASSWORD '" + PASSWORD + "'");
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test";
    }

    int port() {
        return port;
    }

    /** Returns the location of the database, followed by a table or by options. */
    public String at(String rest) {
        return "postgresql://test@127.0.0.1:" + port + "/postgres" + rest;
    }

    /** Runs statements, and returns the first column of their result. */
    public List<String> execute(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = Objects.requireNonNull(connection).createStatement();
                ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null) {
            while (rows != null && rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    static Path programs() throws IOException {
        try (Stream<Path> versions = Files.isDirectory(INSTALLED) ? Files.list(INSTALLED) : Stream.empty()) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.exists(bin.resolve("initdb")))
                    .findFirst()
                    .orElseThrow(Tool.POSTGRESQL::missing);
        }
    }

    /** PostgreSQL refuses to run as root. */
    private void run(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                "root".equals(System.getProperty("user.name"))
                        ? List.of("runuser", "-u", "postgres", "--")
                        : List.of());
        command.addAll(List.of(programs().resolve(program).toString(), "-D", directory + "/data"));
        command.addAll(List.of(arguments));
        ExternalCommand.succeed(command.toArray(String[]::new));
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        if (connection != null) {
            connection.close();
            run("pg_ctl", "-m", "immediate", "stop");
        }
        FileTrees.delete(directory);
    }
}
