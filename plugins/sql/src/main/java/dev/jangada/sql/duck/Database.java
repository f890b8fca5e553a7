package dev.jangada.sql.duck;

import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.format.FormatException;
import dev.jangada.common.Causes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;
import org.jspecify.annotations.Nullable;

/**
 * A confined instance of DuckDB, for one user at a time. Starting one takes 25 ms, which is more than most tasks of
 * {@code LocalRun} need, so the last few are kept. Users must create only temporary objects.
 */
final class Database {
    /** These optimizers add operators that change the order of rows, or that pass on aggregate states. */
    private static final String NEVER =
            "late_materialization,partial_aggregate_pushdown,grouping_sets,aggregate_reuse,window_self_join,in_clause";

    /** These rely on statistics, which planning does not have, or hide an operator that is easier to distribute. */
    private static final String NOT_IN_PLANS =
            ",statistics_propagation,compressed_materialization,top_n_window_elimination,type_pushdown,"
                    + "scalar_fn_pushdown,window_rewriter,sampling_pushdown,row_group_pruner";

    private static final String SPILLS = "spills";
    /** Enough for the planner and for some tasks that end at the same time. */
    private static final int MAX_IDLE = 6;

    /** The newest comes first. Guarded by itself. */
    private static final Deque<Database> IDLE = new ArrayDeque<>();

    private final Key key;

    /** The only directory that it can reach; it exists only during a use. */
    private final Path directory;

    private final DuckDBConnection root;

    Database(Key key, Path directory, DuckDBConnection root) {
        this.key = key;
        this.directory = directory;
        this.root = root;
    }

    Key key() {
        return key;
    }

    Path directory() {
        return directory;
    }

    /** What cannot be changed after the start. */
    record Key(Path scratch, Duck.Settings settings, Duck.Mode mode) {}

    static Database open(Key key) throws IOException {
        Database idle = takeIdle(key);
        if (idle != null) {
            Files.move(Files.createTempDirectory(key.scratch(), "sql"), idle.directory); // Only its owner can read it.
            return idle;
        }
        Path directory = Files.createTempDirectory(key.scratch(), "sql").toRealPath();
        try {
            return new Database(key, directory, start(key, directory));
        } catch (SQLException e) {
            Files.delete(directory);
            throw new FormatException(String.valueOf(e.getMessage()), e);
        } catch (LinkageError e) {
            Files.delete(directory);
            throw new FormatException(
                    "DuckDB's library cannot be loaded: run install.sh again with --with-sql, install a Git URL again"
                            + " with pip install --force-reinstall --no-cache-dir -C sql=true, or unpack the"
                            + " release's jangada-sql archive into the installation; on a cluster, do that on every worker ("
                            + Causes.of(e)
                                    .reduce((outer, inner) -> inner)
                                    .orElse(e)
                                    .getMessage() + ")",
                    e);
        }
    }

    private static @Nullable Database takeIdle(Key key) {
        synchronized (IDLE) {
            Optional<Database> found =
                    IDLE.stream().filter(each -> each.key.equals(key)).findFirst();
            found.ifPresent(IDLE::remove);
            return found.orElse(null);
        }
    }

    /** Keeps this instance, and returns the one that the caller must close for it. */
    private @Nullable Database keep() {
        synchronized (IDLE) {
            IDLE.addFirst(this);
            return IDLE.size() > MAX_IDLE ? IDLE.removeLast() : null;
        }
    }

    private static DuckDBConnection start(Key key, Path directory) throws SQLException {
        Properties options = new Properties();
        options.putAll(Map.of(
                "threads", "1",
                "async_threads", "0", // With such a thread, the order of rows depends on which read ends first.
                "memory_limit", memoryLimit(key) + "B",
                "temp_directory",
                        key.mode() == Duck.Mode.RUN ? directory.resolve(SPILLS).toString() : "",
                "disabled_optimizers", NEVER + (key.mode() == Duck.Mode.PLAN ? NOT_IN_PLANS : ""),
                "autoload_known_extensions", "false",
                "autoinstall_known_extensions", "false",
                "allow_persistent_secrets", "false",
                "enable_external_file_cache", "false"));
        Connection root = new DuckDBDriver().connect("jdbc:duckdb:", options);
        try (Statement statement = root.createStatement()) {
            if (key.mode() == Duck.Mode.RUN_IN_MEMORY) {
                // A recursive query would wait forever for an asynchronous read.
                statement.execute("SET GLOBAL disable_parquet_prefetching = true; SET GLOBAL read_ahead_depth = 0");
            }
            statement.execute("""
                    SELECT error('SQL needs DuckDB %1$s, but this process has loaded ' || version()) WHERE version() <> '%1$s';
                    SET GLOBAL TimeZone = %2$s; SET GLOBAL Calendar = 'gregorian';
                    SET GLOBAL lambda_syntax = 'ENABLE_SINGLE_ARROW';
                    SET allowed_directories = [%3$s]; SET allowed_configs = ['enable_progress_bar', 'enable_progress_bar_print'];
                    SET enable_external_access = false; SET lock_configuration = true""".formatted(Duck.VERSION, literal(key.settings().timeZone()), literal(directory)));
            return (DuckDBConnection) root;
        } catch (SQLException e) {
            root.close();
            throw e;
        }
    }

    /** Leaves a fifth to the memory that DuckDB does not count. */
    private static long memoryLimit(Key key) {
        return key.settings().memoryBytes() / 5 * 4;
    }

    Connection connect() throws IOException {
        try {
            Connection connection = root.duplicate();
            try (Statement statement = connection.createStatement()) {
                statement.execute("SET enable_progress_bar_print = false; SET enable_progress_bar = true");
            }
            return connection;
        } catch (SQLException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Ends a use and deletes its files. Only an instance that has done little work is kept, because it holds on to its
     * memory.
     */
    void release(Connection connection, boolean mayBeKept) throws IOException {
        boolean isKept = mayBeKept && Files.notExists(directory.resolve(SPILLS));
        try {
            connection.close();
            if (!isKept) {
                root.close();
            }
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
            Database replaced = isKept ? keep() : null;
            if (replaced != null) {
                replaced.root.close();
            }
        } catch (SQLException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
