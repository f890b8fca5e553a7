package dev.jangada.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.HadoopInstallation;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an unavailable NameNode is not mistaken for missing files. */
@LongForm
class HdfsUnavailableIT {

    @Test
    void publisherFailsSoThatAnotherOneTries(@TempDir Path settings) throws IOException {
        Files.writeString(
                settings.resolve("hdfs-site.xml"),
                "<configuration><property><name>dfs.client.retry.policy.enabled</name><value>false</value></"
                        + "property></configuration>");
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("HADOOP_CONF_DIR", settings.toString());
        JobIdentity job = new JobIdentity("c", "life", "job-1");
        OutputArea area = new HadoopStorage(HadoopClassLoader.paths(new HadoopInstallation(environment)))
                .output("hdfs://localhost:1/out", job);
        assertThatThrownBy(() -> area.publish(new Manifest(job, "test", List.of())))
                .hasMessageContainingAll("Cannot publish", "connection refused")
                .matches(e -> ((StorageException) e).retryable());
    }
}
