package dev.jangada.storage;

import dev.jangada.data.WarehouseContract;
import dev.jangada.integration.storage.HdfsServer;
import java.util.UUID;
import org.junit.jupiter.api.Tag;

/** Tests named data sets in HDFS. */
@Tag("nightly")
class HdfsWarehouseIT extends WarehouseContract {
    private final HdfsServer server = HdfsServer.shared();

    @Override
    protected String freshPlace() {
        return server.root() + "/" + UUID.randomUUID();
    }
}
