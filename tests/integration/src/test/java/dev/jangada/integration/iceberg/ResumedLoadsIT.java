package dev.jangada.integration.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobHandle.ResumeOptions;
import dev.jangada.iceberg.catalog.CatalogSettings;
import dev.jangada.integration.jdbc.Postgres;
import dev.jangada.integration.support.EmbeddedJobs;
import dev.jangada.integration.support.Grants;
import dev.jangada.protocol.v1.GrantFact;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.tables.Parquet;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A user who is not trusted copies rows between PostgreSQL and Iceberg, with jobs that fail and are resumed. */
@LongForm
class ResumedLoadsIT {
    @RegisterExtension
    @Order(1)
    static final Catalogs catalogs = new Catalogs();

    @RegisterExtension
    @Order(2)
    static final Postgres postgres = new Postgres();

    @RegisterExtension
    @Order(3)
    static final JangadaCluster cluster = JangadaCluster.of(1, 1)
            .secured()
            .launchedWith(options -> options.withVariable("JANGADA_SANDBOX", "auto")
                    .withVariable("JANGADA_ALLOW_WRITE", "")
                    .withVariable("JANGADA_ALLOW_READ", catalogs.local().toString())
                    .withVariable(
                            "JANGADA_WAREHOUSE",
                            catalogs.settings().resolveSibling("warehouse").toString())
                    .withVariable("JANGADA_SECRET_DIR", secrets().toString())
                    .withVariable(CatalogSettings.VARIABLE, catalogs.settings().toString()));

    private static Jangada ana;

    record Row(long id) {}

    /** Fails in its last step, until a file exists. */
    @SuppressCheck(Check.HOST)
    public static final class Copy implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            String gate = job.arg("gate");
            job.read(Parquet.of(Row.class))
                    .keyBy(Row::id)
                    .count()
                    .keys()
                    .countByValue()
                    .keys()
                    .map(id -> new Row(id / (Files.exists(Path.of(gate)) ? 1 : 0)))
                    .write(Parquet.output());
        }
    }

    private static Path gate() {
        return catalogs.local().resolve("gate");
    }

    private static Path secrets() {
        return catalogs.settings().resolveSibling("secrets");
    }

    @BeforeAll
    static void admitAna() throws IOException {
        Tool.BUBBLEWRAP.require();
        Path secret = Files.createDirectories(secrets().resolve("ana")).resolve("shop");
        Files.setPosixFilePermissions(
                Files.writeString(secret, Postgres.PASSWORD), PosixFilePermissions.fromString("rw-------"));
        Path profile = new CertificateAuthority(cluster.cluster().directory().resolve("security"))
                .issue(
                        "user/ana/submit",
                        List.of(),
                        Duration.ofDays(1),
                        cluster.data().resolve("ana"));
        ana = Jangada.connect(profile + "@" + cluster.cluster().master("m1").api());
    }

    @AfterAll
    static void disconnect() {
        ana.close();
    }

    private static String table(String name) {
        return postgres.at("/" + name).replace("test@", "shop@");
    }

    private static Job copy(String from, String to) {
        return Job.of(Copy.class)
                .arg("gate", gate().toString())
                .input(from)
                .output(to)
                .append()
                .attempts(1)
                .holdAfter(Duration.ZERO);
    }

    private static JobHandle held(Job job) throws IOException {
        Files.deleteIfExists(gate());
        JobHandle handle = ana.submit(job);
        assertThatThrownBy(() -> handle.await(Timeouts.LONG)).hasMessageContaining("by zero");
        return handle;
    }

    private static void resume(JobHandle handle) throws IOException {
        Files.createFile(gate());
        var unused = handle.resume(ResumeOptions.NONE);
        handle.await(Timeouts.LONG);
    }

    @Test
    void resumedJobKeepsTheStateOfItsInputAndCommitsOnce() throws Exception {
        postgres.execute("CREATE TABLE source AS SELECT 1::bigint AS id; CREATE TABLE target (id bigint)");
        String lake = "iceberg://rest/db/lake";
        Job export = copy(table("source") + "?secret=shop", lake);
        Job load = copy(lake, table("target") + "?secret=shop");
        Grants grants = new Grants(cluster.masterAddresses());
        grants.give("ana", GrantFact.Right.READ, lake);
        grants.give("ana", GrantFact.Right.WRITE, lake);
        assertThatThrownBy(() -> ana.run(export)).hasMessageContaining("grant ana read " + table("source"));
        grants.give("ana", GrantFact.Right.READ, table("source"));

        JobHandle exporting = held(export);
        postgres.execute("INSERT INTO source VALUES (2)");
        resume(exporting);

        assertThatThrownBy(() -> ana.run(load)).hasMessageContaining("grant ana write " + table("target"));
        grants.give("ana", GrantFact.Right.WRITE, table("target"));
        JobHandle loading = held(load);
        cluster.client()
                .run(EmbeddedJobs.sql("SELECT 3::BIGINT AS id", "").output(lake).append());
        resume(loading);

        assertThat(postgres.execute("TABLE target")).containsExactly("1");
        assertThat(catalogs.load("lake").snapshots()).hasSize(2);
    }
}
