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
import dev.jangada.iceberg.catalog.CatalogSettings;
import dev.jangada.integration.support.EmbeddedJobs;
import dev.jangada.integration.support.Grants;
import dev.jangada.protocol.v1.GrantFact;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.tables.Parquet;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A user who is not trusted works with tables on a cluster with certificates and the sandbox. */
@Tag("processes")
class SharedCatalogIT {
    @RegisterExtension
    @Order(1)
    static final Catalogs catalogs = new Catalogs();

    @RegisterExtension
    @Order(2)
    static final JangadaCluster cluster = JangadaCluster.of(1, 1)
            .secured()
            .launchedWith(options -> options.withVariable("JANGADA_SANDBOX", "auto")
                    .withVariable("JANGADA_ALLOW_WRITE", "")
                    .withVariable(CatalogSettings.VARIABLE, catalogs.settings().toString()));

    record Seen(long id, boolean hasToken) {}

    /** Says for each row whether its code can find the token of the catalog. */
    @SuppressCheck(Check.HOST)
    public static final class Copy implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            String settings = job.arg("settings");
            job.read(Parquet.of(Seen.class))
                    .map(row -> new Seen(
                            row.id() + 1,
                            Files.isReadable(Path.of(settings, "rest.properties"))
                                    || System.getenv().toString().contains(Catalogs.TOKEN)))
                    .write(Parquet.output());
        }
    }

    @Test
    void grantsApplyToTablesAndCodeGetsNoToken() throws IOException {
        Tool.BUBBLEWRAP.require();
        cluster.client()
                .run(EmbeddedJobs.sql("SELECT 1::BIGINT AS id, true AS hasToken", "")
                        .output("iceberg://rest/db/source"));
        Path profile = new CertificateAuthority(cluster.cluster().directory().resolve("security"))
                .issue(
                        "user/ana/submit",
                        List.of(),
                        Duration.ofDays(1),
                        cluster.data().resolve("ana"));
        Job copy = Job.of(Copy.class)
                .arg("settings", catalogs.settings().toString())
                .input("iceberg://rest/db/source")
                .output("iceberg://rest/db/copy")
                .append();
        Grants grants = new Grants(cluster.masterAddresses());
        try (Jangada ana =
                Jangada.connect(profile + "@" + cluster.cluster().master("m1").api())) {
            assertThatThrownBy(() -> ana.run(copy)).hasMessageContaining("grant ana read iceberg://rest/db/source");
            grants.give("ana", GrantFact.Right.READ, "iceberg://rest/db/source");
            assertThatThrownBy(() -> ana.run(copy)).hasMessageContaining("grant ana write iceberg://rest/db/copy'");
            grants.give("ana", GrantFact.Right.WRITE, "iceberg://rest/db/copy");

            String first = ana.run(copy.token("night")).id();

            assertThat(ana.run(copy.token("night")).id()).isEqualTo(first);
        }
        Path output = cluster.data().resolve("rows");
        cluster.client()
                .run(Job.of(EmbeddedJobs.Print.class)
                        .input("iceberg://rest/db/copy")
                        .output(output));
        assertThat(output.resolve("part-m-00000.json")).hasContent("{\"id\":2,\"hasToken\":false}");
    }
}
