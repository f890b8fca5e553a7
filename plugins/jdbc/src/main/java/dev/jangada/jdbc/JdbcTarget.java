package dev.jangada.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.common.type.ExternalRows;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.external.ExternalTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Loads the parts of one job into a table, in one transaction. Thread-safe. */
final class JdbcTarget implements ExternalTarget {
    private final Request request;
    private final Database database;
    private final String table;

    private JdbcTarget(Request request, Database database, String table) {
        this.request = request;
        this.database = database;
        this.table = table;
    }

    static ExternalTarget of(Request request) throws StorageException {
        Database database = Database.of(request.table(), request.secrets());
        String table = database.table()
                .orElseThrow(() ->
                        StorageException.permanent(request.table().name() + " names no table to write: add /TABLE."));
        if (request.warehouse().isEmpty()) {
            throw StorageException.permanent("The request names no warehouse for the job's parts: upgrade the client.");
        }
        return new JdbcTarget(request, database, table);
    }

    private String tag() {
        return request.job().tag();
    }

    @Override
    public String directory() {
        return request.warehouse() + "/_loads";
    }

    @Override
    public boolean keepsParts() {
        return false;
    }

    @Override
    public String pin() throws StorageException {
        return database.with("jangada", connection -> {
            PinnedTable pinned = PinnedTable.read(connection, table);
            new TableLoad(connection, pinned, LoadMode.of(request, pinned)).check();
            new Ledger(connection, pinned.schema()).create();
            connection.commit();
            return pinned.encode();
        });
    }

    @Override
    public ExternalRows rows(String pin) {
        PinnedTable pinned = PinnedTable.decode(pin);
        return new CopyRows(request.table().name(), pinned, LoadMode.of(request, pinned));
    }

    @Override
    public boolean hasCommitted() throws StorageException {
        return database.with("jangada", connection -> {
            Optional<List<String>> names = PinnedTable.find(connection, table);
            return names.isPresent() && new Ledger(connection, names.get().getFirst()).hasCommitted(tag());
        });
    }

    /** Works as the job's only session. A paused publisher would keep its locks for as long as it is paused. */
    private <T> T alone(Database.Work<T> work) throws StorageException {
        String session = "jangada " + UUID.nameUUIDFromBytes(tag().getBytes(UTF_8));
        return database.with(session, connection -> {
            Database.execute(
                    connection,
                    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                            + " WHERE application_name = ? AND usename = session_user AND pid <> pg_backend_pid()",
                    session);
            return work.run(connection);
        });
    }

    @Override
    public void commit(Load load) throws StorageException {
        PinnedTable pinned = PinnedTable.decode(load.pin());
        LoadMode mode = LoadMode.of(request, pinned);
        alone(connection -> {
            Ledger ledger = new Ledger(connection, pinned.schema());
            if (!ledger.add(tag(), pinned, mode.matching(), true)) {
                if (!ledger.hasCommitted(tag())) {
                    throw refusal("the job has been ended");
                }
                return true;
            }
            TableLoad rows = new TableLoad(connection, pinned, mode);
            if (mode.replaces()) {
                rows.lock();
                Optional<String> other = ledger.conflict(tag(), pinned);
                if (other.isPresent()) {
                    throw refusal("another job (" + other.get() + ") has written rows that this one replaces, since it"
                            + " began. Run it again");
                } else if (rows.wouldDeleteNewerRows()) {
                    throw refusal(
                            "another program has written rows that the job replaces, since it began. Run it again");
                }
            }
            rows.run(load);
            connection.commit();
            return true;
        });
    }

    private StorageException refusal(String reason) {
        return StorageException.permanent(
                "Nothing was committed to " + request.table().name() + ": " + reason + ".");
    }

    @Override
    public boolean settle(Load load) throws StorageException {
        PinnedTable pinned = PinnedTable.decode(load.pin());
        return alone(connection -> {
            Ledger ledger = new Ledger(connection, pinned.schema());
            boolean isCommitted = !ledger.add(tag(), pinned, Map.of(), false) && ledger.hasCommitted(tag());
            connection.commit();
            return isCommitted;
        });
    }
}
