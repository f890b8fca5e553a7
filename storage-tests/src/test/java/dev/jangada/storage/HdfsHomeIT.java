package dev.jangada.storage;

import dev.jangada.data.HomeContract;
import dev.jangada.jobs.HdfsServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Named data sets in HDFS. */
@Tag("nightly")
class HdfsHomeIT extends HomeContract {
    private static HdfsServer server;

    @BeforeAll
    static void start(@TempDir Path files) throws IOException {
        server = HdfsServer.start(files);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Override
    protected String freshPlace() {
        return server.root() + "/" + UUID.randomUUID();
    }
}
