package dev.jangada.storage.s3.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.Storage;
import dev.jangada.storage.local.PartTreeContract;
import dev.jangada.storage.s3.S3Storage;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs the tests of trees and of outputs with other files against a real store, with {@code s3a:} paths. */
@LongForm
class S3PartTreeIT extends PartTreeContract {

    private static final S3Client CLIENT = TestStore.client();
    private static final AtomicInteger OUTPUTS = new AtomicInteger();

    private final S3Storage storage = new S3Storage(CLIENT);
    private final String key = "tree-" + OUTPUTS.incrementAndGet();

    @Test
    void objectOfTheSameNameFailsThePublicationAndStays() throws IOException {
        Manifest manifest = prepareWithOtherFiles();
        put("part-00000", "precious");
        Map<String, String> before = files();
        assertRefused(() -> area(JOB).withOtherFiles().publish(manifest), "part-00000");
        assertThat(area(JOB).withOtherFiles().abort()).isFalse();
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void directoryMarkersAreAccepted() throws IOException {
        put("", "");
        put("new/", "");
        area(JOB).withOtherFiles().publish(prepareWithOtherFiles());
        assertMerged();
    }

    @Test
    void treeCannotReplaceAnOutput() throws IOException {
        prepared(area(JOB)).publish(manifest());
        OutputArea later = area(new JobIdentity("c1", "life-1", "job-9"));
        later.prepare(true);
        assertRefused(() -> later.createTree("part-m-00000", 1), "remove the old output first");
        later.abort();
    }

    @Override
    protected Storage storage() {
        return storage;
    }

    @Override
    protected String output() {
        return TestStore.path(key).replace("s3://", "s3a://");
    }

    @Override
    protected OutputArea observed(Runnable afterStep) throws IOException {
        return storage.output(output(), JOB, step -> afterStep.run());
    }

    @Override
    protected Path resolve(String location) {
        return Path.of(location);
    }

    @Override
    protected void put(String name, String content) {
        TestStore.put(CLIENT, key + "/" + name, content);
    }

    @Override
    protected void delete(String name) throws IOException {
        new S3Objects(CLIENT).delete(S3Location.of(output() + "/" + name));
    }

    @Override
    protected Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        for (String name : TestStore.keys(CLIENT, key + "/")) {
            if (!name.startsWith(".jangada-") && !name.isEmpty() && !name.endsWith("/")) {
                files.put(name, TestStore.get(CLIENT, key + "/" + name));
            }
        }
        return files;
    }

    @AfterEach
    @Override
    protected void clear() {
        TestStore.clear(CLIENT, key + "/");
    }
}
