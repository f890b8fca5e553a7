package dev.jangada.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.storage.StorageProvider;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HadoopIdentityTest {
    @Test
    void siteFileThatNamesAClusterExposesTheWorker(@TempDir Path directory) throws IOException {
        Optional<String> configuration = Optional.of(directory.toString());
        Path site = Files.writeString(directory.resolve("core-site.xml"), "<!-- hdfs://example --><configuration/>");
        assertThat(HadoopIdentity.exposure(Map.of(), configuration)).isEmpty();

        Files.writeString(site, "<value>hdfs://name:8020</value>");
        assertThat(HadoopIdentity.exposure(Map.of(), configuration).orElseThrow())
                .contains(site.toString());
    }

    @Test
    void ticketExposesTheWorker() throws IOException {
        assertThat(HadoopIdentity.exposure(Map.of("KRB5CCNAME", "KEYRING:x"), Optional.empty()))
                .isPresent();
    }

    @Test
    void jobWithAPathInHdfsCannotBeConfined() throws IOException {
        StorageProvider hadoop = Storages.providerOf("hdfs://name/in").orElseThrow();

        assertThat(hadoop.exposure(List.of("hdfs://name/in")).orElseThrow()).contains("The job uses hdfs:");
    }
}
