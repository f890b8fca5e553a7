package dev.jangada.integration.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.process.ProcessTarget;
import dev.jangada.chaos.run.ChaosRun;
import dev.jangada.chaos.run.RunResult;
import dev.jangada.chaos.run.Timeline;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.iceberg.catalog.CatalogSettings;
import dev.jangada.integration.jdbc.Postgres;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.CloseableIterable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Loads a table of Iceberg and one of PostgreSQL while nodes fail. {@code -Dchaos.minutes} sets the length. */
@LongForm
class LoadsUnderChaosIT {
    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("chaos.minutes", 15));

    @RegisterExtension
    static final Catalogs catalogs = new Catalogs();

    @RegisterExtension
    static final Postgres postgres = new Postgres();

    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    private static Map<Long, Long> versions(String url, String table) throws SQLException {
        Map<Long, Long> rows = new TreeMap<>();
        try (Connection connection = DriverManager.getConnection(url);
                ResultSet found = connection
                        .prepareStatement("SELECT version, count(*) FROM " + table + " GROUP BY 1")
                        .executeQuery()) {
            while (found.next()) {
                rows.put(found.getLong(1), found.getLong(2));
            }
        }
        return rows;
    }

    /** Iceberg's library plans the scan, and DuckDB reads the files. */
    private static Map<Long, Long> versionsInIceberg() throws Exception {
        List<String> files = new ArrayList<>();
        if (catalogs.rest().tableExists(TableIdentifier.of("db", "events"))) {
            try (CloseableIterable<FileScanTask> tasks =
                    catalogs.load("events").newScan().planFiles()) {
                tasks.forEach(task -> files.add("'" + task.file().location() + "'"));
            }
        }
        return files.isEmpty() ? Map.of() : versions("jdbc:duckdb:", "read_parquet(" + files + ")");
    }

    private List<Future<?>> startClients(ExecutorService threads, String masters, String name, RepeatedLoads table) {
        Future<?> writer = threads.submit(() -> {
            CompletableFuture.anyOf(started, over).join();
            try (Jangada client = Jangada.connect(masters)) {
                table.load(client, name, over::isDone);
            }
            return null;
        });
        Future<?> reader = threads.submit(
                () -> await().forever().pollInterval(Duration.ofMillis(300)).until(() -> {
                    table.look();
                    return writer.isDone();
                }));
        return List.of(writer, reader);
    }

    private void follow(Timeline.Entry entry) {
        System.out.println(entry.text());
        if (entry.text().equals("running the first jobs")) {
            started.complete(null);
        } else if (entry.text().equals("waiting for the last jobs")) {
            over.complete(null);
        }
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void outsideReaderSeesOnlyWholeVersions(@TempDir Path directory) throws Exception {
        Class.forName("org.duckdb.DuckDBDriver");
        postgres.execute("CREATE TABLE events (version bigint, id bigint)");
        String warehouse = directory + "/data/warehouse";
        Map<String, RepeatedLoads> tables = Map.of(
                "iceberg",
                new RepeatedLoads("iceberg://rest/db/events", warehouse, LoadsUnderChaosIT::versionsInIceberg),
                "database",
                new RepeatedLoads(postgres.at("/events"), warehouse, () -> versions(postgres.url(), "events")));
        ProcessCluster.Config config = new ProcessCluster.Config(
                new LocalCluster.Size(3, 2, 2, "process"),
                true,
                options -> options.withVariable("JANGADA_SANDBOX", "auto")
                        .withVariable(
                                CatalogSettings.VARIABLE, catalogs.settings().toString()));
        ChaosRun.Plan plan =
                new ChaosRun.Plan(108, LENGTH, FaultKind.parse("kill,pause,partition"), 0, Timeouts.MEDIUM);

        try (ProcessTarget target = new ProcessTarget(
                        new ProcessCluster(directory.resolve("cluster"), config, _ -> {}), directory.resolve("data"));
                ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> clients = new ArrayList<>();
            tables.forEach(
                    (name, table) -> clients.addAll(startClients(threads, target.masterAddresses(), name, table)));
            RunResult result;
            try {
                result = new ChaosRun(target, plan, this::follow).run();
            } finally {
                over.complete(null);
                target.collectLogs(Path.of("target", "loads-under-chaos"));
            }
            for (Future<?> client : clients) {
                client.get();
            }
            assertThat(result.findings().violations()).isEmpty();
            assertThat(result.faults().hits()).isNotEmpty();
        }
        tables.values().forEach(RepeatedLoads::assertThatOnlyWholeVersionsWereSeen);
    }
}
