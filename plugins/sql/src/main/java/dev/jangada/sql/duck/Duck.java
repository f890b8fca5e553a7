package dev.jangada.sql.duck;

import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.staged.StageContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.ByteSizes;
import dev.jangada.common.DaemonThreads;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.duckdb.DuckDBPreparedStatement;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory DuckDB with one thread, which can reach only its own temporary directory. Owned by the attempt's thread.
 * A timer thread reports the progress of a statement and cancels it; it holds this object's lock.
 *
 * <p>A failure that a retry would repeat is a {@link FormatException}.
 */
public final class Duck implements AutoCloseable {
    /** The text of exported plans and the function {@code hash} may change between versions. */
    public static final String VERSION = "v2.0.0";

    /**
     * DuckDB allows expressions that are 1,000 levels deep. About 500 overflow the stack of an ordinary Java thread.
     */
    private static final long LARGE_STACK_BYTES = 64 << 20;

    private static final int MAX_DEPTH_ON_OWN_STACK = 80;
    private static final long POLL_MILLIS = 100;
    private static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor(
            DaemonThreads.shared("sql-progress", Duck.class.getClassLoader()));

    private final StageContext context;
    private final Settings settings;
    private final Database database;
    private final Path directory;
    private final Connection connection;
    private final Future<?> polling;
    private final Map<String, String> displayNames = new HashMap<>();
    private @Nullable DuckDBPreparedStatement running;
    private volatile boolean reportsProgress;
    private volatile boolean isSpent;
    private int files;
    private int variables;
    private final Thread owner = Thread.currentThread();
    private long cpuNanos;
    private volatile Thread executing = owner;

    /**
     * The settings of a job. They must not depend on the worker, because they can change a result.
     *
     * @param memoryBytes the memory of a task outside the Java heap
     */
    public record Settings(long memoryBytes, String timeZone) {}

    /** What a database is for. */
    public enum Mode {
        PLAN,
        RUN,
        /** Runs without spilling, so that the order of all rows is repeatable. */
        RUN_IN_MEMORY
    }

    public Duck(StageContext context, Settings settings, Mode mode) throws IOException {
        this.context = context;
        this.settings = settings;
        this.database = Database.open(new Database.Key(context.scratchDirectory(), settings, mode));
        this.directory = database.directory();
        this.connection = database.connect();
        this.polling = TIMER.scheduleWithFixedDelay(this::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns a database for a client, which only parses and evaluates constants. */
    public static Duck forParsing() throws IOException {
        StageContext context = new StageContext() {
            @Override
            public Path scratchDirectory() {
                return Path.of(System.getProperty("java.io.tmpdir"));
            }

            @Override
            public boolean progress(double fraction) {
                return true;
            }

            @Override
            public int parts(int result) {
                throw new IllegalStateException("a client has no results");
            }

            @Override
            public void read(int result, int part, int firstPartition, int partitions, Visitor<Utf8> blocks) {
                throw new IllegalStateException("a client has no results");
            }
        };
        return new Duck(context, new Settings(1L << 30, "UTC"), Mode.PLAN);
    }

    /**
     * A statement that uses no CPU time reports nothing, so that a deadlock in DuckDB reaches the attempt's timeout.
     */
    private synchronized void poll() {
        isSpent = true;
        long before = cpuNanos;
        cpuNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(executing.threadId());
        if (running == null || (cpuNanos == before && before > 0 && !owner.isInterrupted())) {
            return;
        }
        try {
            double percent = reportsProgress ? running.getQueryProgress().getPercentage() : 0;
            if (!context.progress(0.9 * Math.max(0, percent) / 100)) {
                running.cancel();
            }
        } catch (SQLException e) {
            context.progress(0); // The statement has just ended.
        }
    }

    private synchronized void watch(@Nullable Statement statement) {
        running = (DuckDBPreparedStatement) statement;
    }

    /** Returns an unused path that DuckDB may read and write. */
    public Path newFile() {
        return directory.resolve(files++ + ".tmp");
    }

    /** Returns an unused path that messages replace by a name. */
    public Path newFile(String displayName) {
        Path file = newFile();
        displayNames.put(file.toString(), displayName);
        return file;
    }

    /** Runs a statement and returns its rows as text. NULL becomes an empty string. */
    public List<List<String>> rows(String sql) throws IOException {
        try (Statement statement = connection.createStatement()) {
            watch(statement);
            if (!withStack(sql, () -> statement.execute(sql))) {
                return List.of(List.of(String.valueOf(statement.getLargeUpdateCount())));
            }
            List<List<String>> rows = new ArrayList<>();
            for (ResultSet result = statement.getResultSet(); result.next(); ) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(Objects.requireNonNullElse(result.getString(i), ""));
                }
                rows.add(row);
            }
            return rows;
        } catch (SQLException e) { // A position in generated SQL would not help the user.
            throw failure(String.valueOf(e.getMessage()).replaceFirst("(?s)\\s*\nLINE \\d+: .*", ""));
        } finally {
            watch(null);
        }
    }

    /**
     * Calls DuckDB with enough stack. An ordinary fragment stays in the attempt's thread, whose CPU time the console
     * shows.
     */
    private <T> T withStack(String sql, Callable<T> call) throws SQLException {
        int depth = 0; // Generated SQL has parentheses around each level. The other modes can see a user's text.
        for (int i = 0; i < sql.length() && depth <= MAX_DEPTH_ON_OWN_STACK; i++) {
            depth = Math.max(0, depth + (sql.charAt(i) == '(' ? 1 : sql.charAt(i) == ')' ? -1 : 0));
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable work = () -> {
            executing = Thread.currentThread();
            try {
                result.complete(call.call());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        };
        if (database.key().mode() == Mode.RUN && depth <= MAX_DEPTH_ON_OWN_STACK) {
            work.run();
        } else {
            new Thread(null, work, "sql", LARGE_STACK_BYTES).start();
        }
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof SQLException failure) {
                throw failure;
            }
            throw e;
        }
    }

    /** Returns the first value of a query. */
    public String value(String sql) throws IOException {
        return rows(sql).get(0).get(0);
    }

    /** Keeps the first value of a query for the later statements, and returns a constant expression for it. */
    public String variable(String query) throws IOException {
        String name = "__value" + variables++;
        rows("SET VARIABLE " + name + " = (" + query + ")");
        return "getvariable(" + literal(name) + ")";
    }

    /** Writes the rows of a task's main query to a path, and returns their number. */
    public long copy(String query, Path target, String options) throws IOException {
        reportsProgress = true;
        return Long.parseLong(value("COPY (" + query + ") TO " + literal(target) + " (" + options + ")"));
    }

    /**
     * Like {@link #copy}, for Parquet. A row group is built in memory, and DuckDB would limit only the number of its
     * rows.
     */
    public long copyToParquet(String query, Path target, String options) throws IOException {
        return copy(
                query, target, "FORMAT parquet, ROW_GROUP_SIZE_BYTES " + settings.memoryBytes() / 16 + ", " + options);
    }

    /** Returns the columns of a query without running it. They have no collations. */
    public List<Column> describe(String query) throws IOException {
        return rows("DESCRIBE " + query).stream()
                .map(row -> new Column(row.get(0), new SqlType(row.get(1))))
                .toList();
    }

    /** Parses and binds a user's query without running it. The message for a mistake shows its position. */
    public void check(String query) throws IOException {
        try {
            withStack(query, () -> connection.prepareStatement(query)).close();
        } catch (SQLException e) {
            throw failure(String.valueOf(e.getMessage()));
        }
    }

    private IOException failure(String original) {
        isSpent = true; // An internal error invalidates the database.

        String message = original.replaceFirst("(?s)^.*?pending query result\\s*Error: ", "")
                .replace(
                        "column \"filename\" not found in FROM clause",
                        "column \"filename\" not found in FROM clause (filename = true in read_csv or read_parquet adds"
                                + " it, and so does --read TABLE.file_column=filename)");
        for (var name : displayNames.entrySet()) {
            message = message.replace(name.getKey(), name.getValue());
        }
        if (message.matches("(?s)IO Error: (Could not write|Cannot open|Failed to create).*|Out of"
                + " Memory.*max_temp_directory_size.*")) {
            return new IOException(message);
        } else if (message.startsWith("Out of Memory Error")) {
            return new FormatException(
                    "a part of the query does not fit into the " + ByteSizes.format(settings.memoryBytes())
                            + " of its task: raise --memory (in a program, the query's memory option). "
                            + message.lines().findFirst().orElse(""));
        }
        // The job's reason ends at the first empty line, and should include a suggestion.
        return new FormatException(message.replaceFirst("^(.*?)[.!?]?\n+(Candidate \\w+: |Did you mean )", "$1. $2")
                .replaceFirst("\n+", "\n\n"));
    }

    @Override
    public void close() throws IOException {
        polling.cancel(false);
        database.release(connection, !isSpent);
    }
}
