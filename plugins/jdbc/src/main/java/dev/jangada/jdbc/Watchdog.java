package dev.jangada.jdbc;

import dev.jangada.storage.StorageRetries;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.postgresql.PGConnection;

/**
 * Watches a connection while its thread waits for the server. A long statement is progress as long as the server says
 * that it runs. If the attempt is stopped, the statement is cancelled. Thread-safe.
 */
final class Watchdog implements AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(500);
    private static final int TICKS_PER_QUESTION = 10;

    private final Thread thread;

    Watchdog(Connection watched, Callable<Connection> other) throws SQLException {
        PGConnection driver = watched.unwrap(PGConnection.class);
        Thread owner = Thread.currentThread();
        Callable<Boolean> question = StorageRetries.onBehalf(() -> {
            try (Connection connection = other.call()) {
                String active = "SELECT FROM pg_stat_activity WHERE pid = ? AND state = 'active'";
                if (!Database.execute(connection, active, String.valueOf(driver.getBackendPID()))
                        .isEmpty()) {
                    StorageRetries.reportProgress();
                }
                return true;
            }
        });
        this.thread = Thread.ofVirtual().name("database-watchdog").start(() -> {
            for (int ticks = 1; !Thread.currentThread().isInterrupted(); ticks++) {
                LockSupport.parkNanos(TICK.toNanos());
                try {
                    if (owner.isInterrupted()) {
                        driver.cancelQuery();
                        watched.abort(Runnable::run);
                    } else if (ticks % TICKS_PER_QUESTION == 0) {
                        question.call();
                    }
                } catch (Exception e) {
                    // Without progress, the masters replace the attempt.
                }
            }
        });
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
