package dev.jangada.jdbc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The table {@code jangada_loads} beside a loaded table. It has at most one row for each job, which says whether the
 * job has committed or may never do so. Its primary key decides between publishers and the abort.
 *
 * @param schema the quoted name of the schema
 */
record Ledger(Connection connection, String schema) {

    private String name() {
        return schema + ".jangada_loads";
    }

    private boolean exists() throws SQLException {
        return PinnedTable.find(connection, name()).isPresent();
    }

    /** A user who may not create tables can use a ledger that exists. */
    void create() throws SQLException {
        if (!exists()) {
            // Without the lock, two such statements can collide in the server's catalog.
            Database.execute(connection, "SELECT pg_advisory_xact_lock(hashtext('jangada_loads'))");
            Database.execute(
                    connection,
                    "CREATE TABLE IF NOT EXISTS " + name() + " (job text PRIMARY KEY, target text NOT NULL,"
                            + " matching jsonb NOT NULL, committed boolean NOT NULL,"
                            + " xact xid8 NOT NULL DEFAULT pg_current_xact_id(), at timestamptz NOT NULL DEFAULT now())");
        }
    }

    boolean hasCommitted(String job) throws SQLException {
        return exists()
                && !Database.execute(connection, "SELECT FROM " + name() + " WHERE job = ? AND committed", job)
                        .isEmpty();
    }

    /** Adds the row of a job, and returns false if it has one. It waits for a transaction that is adding one. */
    boolean add(String job, PinnedTable table, Map<String, String> matching, boolean commits)
            throws SQLException, JsonProcessingException {
        return !Database.execute(
                        connection,
                        "INSERT INTO " + name() + " (job, target, matching, committed) VALUES (?, ?, ?, ?)"
                                + " ON CONFLICT DO NOTHING RETURNING job",
                        job,
                        table.name(),
                        new JsonMapper().writeValueAsString(matching),
                        String.valueOf(commits))
                .isEmpty();
    }

    /** Returns another job that has committed since a job began, and may have written rows that it replaces. */
    Optional<String> conflict(String job, PinnedTable table) throws SQLException {
        String query = """
                SELECT other.job FROM %1$s own JOIN %1$s other ON other.target = own.target AND other.job <> own.job
                WHERE own.job = ? AND other.committed AND NOT pg_visible_in_snapshot(other.xact, ?)
                  AND NOT EXISTS (SELECT FROM jsonb_each(own.matching) m WHERE other.matching -> m.key <> m.value)
                LIMIT 1""".formatted(name());
        return Database.execute(connection, query, job, table.snapshot()).stream()
                .map(List::getFirst)
                .findFirst();
    }
}
