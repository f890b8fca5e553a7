import dev.jangada.api.*;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.type.Type;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Reads the table {@code orders} of a PostgreSQL database in parallel, and stores the total of each customer in the table
 * {@code totals}. docs/guides/databases.md explains what holds when attempts are repeated.
 */
public class CustomerTotals implements JobDefinition {

    /** The rows in one round trip to the database. */
    private static final int BATCH_ROWS = 1_000;

    record Purchase(String customer, BigDecimal amount) {}

    record Total(String customer, long orders, BigDecimal amount) {}

    /** The password is a secret, because the masters store a job's arguments. */
    record Database(String url, Secret password) {

        Connection connect() throws SQLException {
            Connection connection = DriverManager.getConnection(url, null, password.get());
            connection.setAutoCommit(false);
            return connection;
        }
    }

    @Override
    public void define(JobBuilder job) {
        String url = job.arguments().required("url", "jdbc:postgresql://HOST/DATABASE?user=NAME");
        Database database = new Database(url, job.secret("warehouse-password"));
        // Orders up to this id never change, so every attempt of a task reads the same rows.
        long lastId = job.arguments().longValue("last-id");
        int tasks = job.arguments().intValue("tasks", 4, 1, 1_000);

        job.generate(tasks)
                .transform(Type.record(Purchase.class), () -> new Source(database, lastId, lastId / tasks + 1))
                .keyBy(Purchase::customer)
                .aggregate(Total.class, all -> all.count().sum(Purchase::amount))
                .transform(Type.LONG, () -> new Sink(database))
                .discard();
    }

    /** Receives the number of a task, and emits the orders in that task's range of ids. */
    static final class Source implements Operator<Long, Purchase> {

        private final Database database;
        private final long lastId;
        private final long idsPerTask;
        private Collector<Purchase> out;

        Source(Database database, long lastId, long idsPerTask) {
            this.database = database;
            this.lastId = lastId;
            this.idsPerTask = idsPerTask;
        }

        @Override
        public void open(TaskContext context, Collector<Purchase> out) {
            this.out = out;
        }

        @Override
        public void accept(Long task) throws SQLException {
            // Without ORDER BY, two attempts could emit the rows in different orders.
            String sql = "SELECT customer, amount FROM orders WHERE id BETWEEN ? AND ? ORDER BY id";
            try (Connection connection = database.connect();
                    PreparedStatement query = connection.prepareStatement(sql)) {
                query.setLong(1, task == 0 ? Long.MIN_VALUE : task * idsPerTask);
                query.setLong(2, Math.min(lastId, (task + 1) * idsPerTask - 1));
                query.setFetchSize(BATCH_ROWS);
                try (ResultSet rows = query.executeQuery()) {
                    while (rows.next()) {
                        out.emit(new Purchase(rows.getString(1), rows.getBigDecimal(2)));
                    }
                }
            }
        }
    }

    /** Stores totals in batches. Storing a total twice has the same effect as storing it once. */
    static final class Sink implements Operator<Total, Long> {

        private static final String UPSERT = "INSERT INTO totals (customer, orders, amount) VALUES (?, ?, ?)"
                + " ON CONFLICT (customer) DO UPDATE SET orders = excluded.orders, amount = excluded.amount";

        private final Database database;
        private TaskContext context;
        private Connection connection;
        private PreparedStatement upsert;
        private int pending;

        Sink(Database database) {
            this.database = database;
        }

        @Override
        public void open(TaskContext context, Collector<Long> out) throws SQLException {
            this.context = context;
            connection = database.connect();
            upsert = connection.prepareStatement(UPSERT);
        }

        @Override
        public void accept(Total total) throws SQLException {
            upsert.setString(1, total.customer());
            upsert.setLong(2, total.orders());
            upsert.setBigDecimal(3, total.amount());
            upsert.addBatch();
            if (++pending == BATCH_ROWS) {
                finish();
            }
        }

        /** Commits the pending rows. Short transactions keep a stalled attempt from holding locks that its retry needs. */
        @Override
        public void finish() throws SQLException {
            upsert.executeBatch();
            connection.commit();
            context.count("stored totals", pending);
            pending = 0;
        }

        @Override
        public void close() throws SQLException {
            if (connection != null) {
                connection.close();
            }
        }
    }
}
