package dev.jangada.jdbc;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.common.ExternalTable;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.postgresql.Driver;
import org.postgresql.ds.PGSimpleDataSource;

/** The database that a location names, and the table in it. Immutable. */
final class Database {
    /** The options of the connection. Others could make a worker load classes, or read its own files. */
    static final String OPTIONS = "secret|sslmode";

    private static final Pattern FORM =
            Pattern.compile("postgresql://(?<user>[^/@]+)@(?<host>[\\w.-]+|\\[[0-9A-Fa-f:]+])"
                    + "(?::(?<port>[0-9]{1,5}))?/(?<database>[^/]+)(?:/(?:(?<schema>[^/.]+)\\.)?(?<table>[^/]+))?");

    private static final int DEFAULT_PORT = 5432;
    private static final int CONNECT_SECONDS = 20;

    /** The classes of SQLSTATE for connections, rollbacks, resources, locks, shutdowns and errors of the system. */
    private static final Pattern TEMPORARY = Pattern.compile("08(?!004|P01).*|40.*|53.*|55P03|57P0.*|58.*");

    private final ExternalTable location;
    private final MatchResult parts;
    private final Function<String, Optional<String>> secrets;

    /** Work in one transaction. It is rolled back unless the work commits it. */
    @FunctionalInterface
    interface Work<T> {
        T run(Connection connection) throws SQLException, IOException;
    }

    private Database(ExternalTable location, MatchResult parts, Function<String, Optional<String>> secrets) {
        this.location = location;
        this.parts = parts;
        this.secrets = secrets;
    }

    static Database of(ExternalTable location, Function<String, Optional<String>> secrets) throws StorageException {
        Matcher parts = FORM.matcher(location.name());
        if (!parts.matches()) {
            throw StorageException.permanent(PrintableText.quoted(location.name()) + " names no table: write"
                    + " postgresql://USER@HOST:PORT/DATABASE/TABLE?secret=NAME.");
        }
        return new Database(location, parts.toMatchResult(), secrets);
    }

    ExternalTable location() {
        return location;
    }

    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    static String quoted(List<String> names) {
        return names.stream().map(Database::quoted).collect(Collectors.joining(", "));
    }

    /** Returns the quoted name of the table, unless the location names only the database. */
    Optional<String> table() {
        String schema = parts.group("schema");
        return Optional.ofNullable(parts.group("table"))
                .map(table -> (schema == null ? "" : quoted(ExternalTable.decoded(schema)) + ".")
                        + quoted(ExternalTable.decoded(table)));
    }

    private Connection connect(String session) throws SQLException, StorageException {
        PGSimpleDataSource source = new PGSimpleDataSource();
        String port = parts.group("port");
        source.setServerNames(new String[] {parts.group("host")});
        source.setPortNumbers(new int[] {port == null ? DEFAULT_PORT : Integer.parseInt(port)});
        source.setDatabaseName(ExternalTable.decoded(parts.group("database")));
        source.setApplicationName(session);
        source.setLoginTimeout(CONNECT_SECONDS);
        source.setTcpKeepAlive(true);
        source.setSslMode(location.options().getOrDefault("sslmode", "prefer"));
        // The driver would otherwise use the worker's own certificate, ticket or file of passwords.
        source.setSslCert("");
        source.setSslKey("");
        source.setGssEncMode("disable");
        source.setJaasLogin(false);
        Properties login = new Properties();
        login.putAll(Map.of("user", ExternalTable.decoded(parts.group("user")), "password", password()));
        // DriverManager looks for drivers once. With a job's class loader, it could miss those of an embedding program.
        return Objects.requireNonNull(new Driver().connect(source.getUrl(), login));
    }

    private String password() throws StorageException {
        String secret = location.options().get(ExternalTable.SECRET);
        Optional<String> password = secret == null ? Optional.of("") : secrets.apply(secret);
        return password.orElseThrow(
                () -> StorageException.temporary("This worker lacks the secret " + secret + ".", null));
    }

    /**
     * Runs some work, and explains its failures.
     *
     * @param session the name under which the server shows the connection
     */
    <T> T with(String session, Work<T> work) throws StorageException {
        try (Connection connection = connect(session);
                Watchdog _ = new Watchdog(connection, () -> connect("jangada"))) {
            // The driver takes the zone of this JVM, which differs between workers.
            execute(connection, "SET TimeZone = 'UTC'");
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            return work.run(connection);
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            String message = "Cannot use " + location.name() + ": "
                    + PrintableText.ofLine(String.valueOf(e.getMessage()).replaceAll("\\s*\\n\\s*", " "))
                    + (state.startsWith("28") || state.equals("08004") ? adviceOnLogin() : "");
            throw TEMPORARY.matcher(state).matches()
                    ? StorageException.temporary(message, e)
                    : StorageException.permanent(message, e);
        } catch (StorageException e) {
            throw e;
        } catch (IOException e) {
            throw StorageException.permanent("Cannot use " + location.name() + ": " + e.getMessage() + ".", e);
        }
    }

    private String adviceOnLogin() {
        String secret = location.options().get(ExternalTable.SECRET);
        return secret == null
                ? " (the location names no secret with a password: add ?secret=NAME)"
                : " (check the user, and the password in the secret " + secret + ")";
    }

    /** Runs a statement whose values are text, and returns its rows as text. The server converts both. */
    static List<List<String>> execute(Connection connection, String sql, String... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i], Types.OTHER);
            }
            List<List<String>> rows = new ArrayList<>();
            try (ResultSet result = statement.execute() ? statement.getResultSet() : null) {
                while (result != null && result.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(Objects.requireNonNullElse(result.getString(i), ""));
                    }
                    rows.add(row);
                }
            }
            return rows;
        }
    }
}
