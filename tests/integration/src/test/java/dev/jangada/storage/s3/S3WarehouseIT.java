package dev.jangada.storage.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.data.Warehouse;
import dev.jangada.data.WarehouseContract;
import dev.jangada.s3server.S3Server;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.testsupport.LongForm;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests named data sets in S3. */
@LongForm
class S3WarehouseIT extends WarehouseContract {
    @BeforeAll
    static void connect() {
        S3Server.useInThisProcess(TestStore.port());
    }

    @Override
    protected String freshPlace() {
        return TestStore.path(UUID.randomUUID() + ".home");
    }

    @Test
    void missingBucketIsNotTakenForAnEmptyWarehouse() {
        assertThatThrownBy(Warehouse.at("s3://no-such-bucket/home")::list)
                .hasMessageContaining("there is no bucket no-such-bucket");
    }
}
