package dev.jangada.integration.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.integration.support.CommitContract;
import dev.jangada.integration.support.ExternalJob;
import dev.jangada.integration.support.FaultProxy;
import dev.jangada.storage.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("processes")
class JdbcCommitIT extends CommitContract {
    @RegisterExtension
    static final Postgres postgres = new Postgres();

    @AutoClose
    private final FaultProxy proxy = new FaultProxy(postgres.port());

    JdbcCommitIT() throws IOException {}

    @Override
    protected FaultProxy proxy() {
        return proxy;
    }

    @Override
    protected String location(String table, boolean isThroughProxy) throws SQLException {
        postgres.execute("CREATE TABLE IF NOT EXISTS " + table + " (id bigint)");
        return postgres.at("/" + table + "?sslmode=disable")
                .replace(":" + postgres.port(), ":" + (isThroughProxy ? proxy.port() : postgres.port()));
    }

    @Override
    protected List<Long> ids(String table) throws SQLException {
        return postgres.execute("SELECT id FROM " + table + " ORDER BY id").stream()
                .map(Long::valueOf)
                .toList();
    }

    @Test
    void replacementsOfDifferentRowsDoNotConflict() throws Exception {
        String table = newTable();
        append(table, 1, 2);
        String one = location(table, false) + "&replace.id=1";
        String two = location(table, false) + "&replace.id=2";
        ExternalJob first = new ExternalJob(false, warehouse);
        ExternalJob second = new ExternalJob(false, warehouse);
        Manifest ofFirst = first.write(one, 1, 1);

        second.at(two).publish(second.write(two));
        first.at(one).publish(ofFirst);

        assertThat(ids(table)).containsExactly(1L, 1L);
        assertThat(warehouse.resolve("_loads")).isEmptyDirectory();
    }

    @Test
    void replacementYieldsToAnotherProgramThatWritesItsRows() throws Exception {
        String table = newTable();
        String location = location(table, false) + "&replace.id=1";
        ExternalJob unharmed = new ExternalJob(false, warehouse);
        Manifest parts = unharmed.write(location, 1);
        postgres.execute("INSERT INTO " + table + " VALUES (2)");
        unharmed.at(location).publish(parts);

        ExternalJob late = new ExternalJob(false, warehouse);
        try (Connection other = DriverManager.getConnection(postgres.url())) {
            other.setAutoCommit(false);
            other.prepareStatement("INSERT INTO " + table + " VALUES (1)").execute();
            postgres.execute("INSERT INTO " + table + " VALUES (3)");
            Manifest none = late.write(location);
            other.commit();
            assertThatThrownBy(() -> late.at(location).publish(none)).hasMessageContaining("another program");
        }

        assertThat(ids(table)).containsExactly(1L, 1L, 2L, 3L);
    }

    @Test
    void replacementYieldsToAJobThatHasRemovedItsRows() throws Exception {
        String table = newTable();
        String location = location(table, false) + "&replace.id=1";
        ExternalJob older = new ExternalJob(false, warehouse);
        Manifest parts = older.write(location, 1);
        ExternalJob newer = new ExternalJob(false, warehouse);
        newer.at(location).publish(newer.write(location));

        assertThatThrownBy(() -> older.at(location).publish(parts)).hasMessageContaining("another job");
        assertThat(ids(table)).isEmpty();
    }

    @Test
    void damagedPartIsNotLoaded() throws Exception {
        String table = newTable();
        String location = location(table, false) + "&append";
        ExternalJob job = new ExternalJob(false, warehouse);
        Manifest parts = job.write(location, 1);
        job.at(location).area().publish(parts);
        Files.writeString(Path.of(job.at(location).partsDirectory(), "part-m-00000.copy"), "0\n2\n");

        assertThatThrownBy(() -> job.at(location).publish(parts)).hasMessageContaining("is damaged");

        assertThat(ids(table)).isEmpty();
    }
}
