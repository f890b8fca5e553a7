package dev.jangada.storage;

import dev.jangada.data.WarehouseContract;
import dev.jangada.integration.storage.HdfsServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Tests named data sets in HDFS. */
@Tag("nightly")
class HdfsWarehouseIT extends WarehouseContract {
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
