package dev.jangada.storage;

import dev.jangada.data.WarehouseContract;
import dev.jangada.integration.storage.HdfsServer;
import dev.jangada.testsupport.LongForm;
import java.util.UUID;

/** Tests named data sets in HDFS. */
@LongForm
class HdfsWarehouseIT extends WarehouseContract {
    private final HdfsServer server = HdfsServer.shared();

    @Override
    protected String freshPlace() {
        return server.root() + "/" + UUID.randomUUID();
    }
}
