package dev.jangada.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.jangada.storage.PartSummary;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.external.ExternalTarget;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/** The statements that bring the parts of a job into a table. The caller owns the transaction. */
record TableLoad(Connection connection, PinnedTable table, LoadMode mode) {
    private static final String STAGED = "pg_temp.jangada_rows";

    /** It also holds the first line of a part: a table has at most 1,600 columns. */
    private static final int BUFFER_BYTES = 256 << 10;

    /** Lets the server refuse a load that lacks a privilege or a unique index. It changes nothing. */
    void check() throws SQLException {
        List<String> columns = mode.keys().isEmpty() ? table.names().subList(0, 1) : mode.keys();
        Database.execute(connection, "EXPLAIN " + insert(columns, "(SELECT (NULL::" + table.name() + ").*) r"));
        if (mode.replaces()) {
            Database.execute(connection, "EXPLAIN " + delete(), values());
            Database.execute(connection, "EXPLAIN " + newerRows(), valuesAndSnapshot());
        }
    }

    /** Keeps other writers out, and lets readers in. Two replacements would otherwise both keep their rows. */
    void lock() throws SQLException {
        Database.execute(connection, "LOCK TABLE " + table.name() + " IN SHARE ROW EXCLUSIVE MODE");
    }

    /**
     * Returns whether a row that the load would delete was written after the job began. A row has only the low 32 bits
     * of its transaction's id. Their age gives the whole id, if the row is recent.
     */
    boolean wouldDeleteNewerRows() throws SQLException {
        return !Database.execute(connection, newerRows(), valuesAndSnapshot()).isEmpty();
    }

    private String newerRows() {
        return "SELECT " + replacedRows()
                + " AND CASE WHEN age(xmin) BETWEEN 1 AND (SELECT age(pg_snapshot_xmin(?)::xid))"
                + " THEN NOT pg_visible_in_snapshot((pg_current_xact_id()::text::bigint - age(xmin))::text::xid8, ?) END"
                + " LIMIT 1";
    }

    private String[] valuesAndSnapshot() {
        return Stream.concat(Stream.of(values()), Stream.of(table.snapshot(), table.snapshot()))
                .toArray(String[]::new);
    }

    /** TRUNCATE would show an empty table to a reader with an older snapshot. */
    private String delete() {
        return "DELETE " + replacedRows();
    }

    private String replacedRows() {
        return "FROM " + table.name() + " WHERE true"
                + mode.matching().keySet().stream()
                        .map(column -> " AND " + Database.quoted(column) + " = ?")
                        .collect(Collectors.joining());
    }

    private String[] values() {
        return mode.matching().values().toArray(String[]::new);
    }

    private String insert(List<String> columns, String source) {
        String updates = columns.stream()
                .filter(column -> !mode.keys().contains(column))
                .map(column -> Database.quoted(column) + " = excluded." + Database.quoted(column))
                .collect(Collectors.joining(", "));
        return "INSERT INTO " + table.name() + " (" + Database.quoted(columns) + ") OVERRIDING SYSTEM VALUE SELECT "
                + Database.quoted(columns) + " FROM " + source
                + (mode.keys().isEmpty()
                        ? ""
                        : " ON CONFLICT (" + Database.quoted(mode.keys()) + ") DO "
                                + (updates.isEmpty() ? "NOTHING" : "UPDATE SET " + updates));
    }

    void run(ExternalTarget.Load load) throws SQLException, IOException {
        if (mode.replaces()) {
            Database.execute(connection, delete(), values());
        }
        List<PartSummary> parts =
                load.parts().stream().filter(part -> part.records() > 0).toList();
        if (parts.isEmpty()) {
            return;
        }
        String header = header(load.path(parts.getFirst()));
        List<String> columns = Stream.of(header.strip().split(",", -1))
                .map(index -> table.names().get(Integer.parseInt(index)))
                .toList();
        boolean isUpsert = !mode.keys().isEmpty();
        if (isUpsert) {
            Database.execute(
                    connection,
                    "CREATE TEMP TABLE " + STAGED + " ON COMMIT DROP AS SELECT " + Database.quoted(columns) + " FROM "
                            + table.name() + " WITH NO DATA");
        }
        CopyIn copy = connection
                .unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn("COPY " + (isUpsert ? STAGED : table.name()) + " (" + Database.quoted(columns)
                        + ") FROM STDIN");
        for (PartSummary part : parts) {
            send(load.path(part), part, header, copy);
        }
        copy.endCopy();
        if (isUpsert) {
            Database.execute(connection, insert(columns, STAGED));
        }
    }

    private static String header(String path) throws StorageException {
        byte[] head = new byte[BUFFER_BYTES];
        try (ReadableFile file = Storages.byPath().open(path)) {
            String text = new String(head, 0, file.readFully(0, head, 0, head.length), ISO_8859_1);
            String header = text.substring(0, text.indexOf('\n') + 1);
            if (!header.matches("[0-9,]+\n")) {
                throw damaged(path);
            }
            return header;
        }
    }

    private static void send(String path, PartSummary part, String header, CopyIn copy)
            throws SQLException, StorageException {
        byte[] buffer = new byte[BUFFER_BYTES];
        CRC32C checksum = new CRC32C();
        try (ReadableFile file = Storages.byPath().open(path)) {
            file.expect(0, part.bytes());
            for (long position = 0; position < part.bytes(); position += buffer.length) {
                int count = file.readFully(position, buffer, 0, buffer.length);
                int start = position == 0 ? header.length() : 0;
                if (count < start || !header.startsWith(new String(buffer, 0, start, ISO_8859_1))) {
                    throw damaged(path);
                }
                checksum.update(buffer, 0, count);
                copy.writeToCopy(buffer, start, count - start);
                StorageRetries.reportProgress();
            }
        }
        if ((int) checksum.getValue() != part.crc32c()) {
            throw damaged(path);
        }
    }

    private static StorageException damaged(String path) {
        return StorageException.permanent("The part " + path + " is damaged: run the job again.");
    }
}
