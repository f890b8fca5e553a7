package dev.jangada.integration.storage;

import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.JobHandle;
import dev.jangada.storage.hadoop.HdfsPaths;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs from HDFS to HDFS while processes fail, including the NameNode. */
class HdfsFaultsIT extends StorageFaults {

    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(3, 2).inProcess();

    @TempDir
    private static Path files;

    private static HdfsServer server;

    @BeforeAll
    static void start() throws IOException {
        server = HdfsServer.start(files);
        Path in = Files.createDirectories(HdfsPaths.of(server.root() + "/in"));
        int number = 0;
        for (byte[] text : Commands.texts()) {
            Files.write(in.resolve("f" + number++), text);
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /**
     * The NameNode and the DataNode are killed before a map task reads, while a part is open, and while the job
     * publishes.
     */
    @Test
    void jobOutlastsRestartsOfTheNameNode() throws IOException {
        List<Hook> moments = List.of(
                Hook.pause("dev.jangada.worker.task.MapAttempt#run", Hook.Position.ENTRY),
                Hook.pause("dev.jangada.storage.local.LocalPartWriter#commit", Hook.Position.ENTRY),
                step(2));
        moments.forEach(this::hook);
        JobHandle job = submit("sort", "restarted");
        for (Hook moment : moments) {
            awaitHeld(moment);
            server.close();
            release(moment);
            server = server.startAgain();
        }
        job.await(Timeouts.LONG);
        assertOutput("sort", "restarted");
    }

    @Override
    JangadaCluster cluster() {
        return CLUSTER;
    }

    @Override
    String path(String name) {
        return server.root() + "/" + name;
    }

    @Override
    Map<String, String> environment() {
        return Map.of();
    }

    @Override
    String afterStep() {
        return "dev.jangada.storage.local.PublishStep#passed";
    }

    @Override
    List<String> list(String directory) throws IOException {
        try (Stream<Path> children = Files.list(HdfsPaths.of(path(directory)))) {
            return children.map(child -> child.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    @Override
    String read(String file) throws IOException {
        return Files.readString(HdfsPaths.of(path(file)));
    }

    @Override
    boolean showsUnfinishedOutputs() {
        return false;
    }
}
