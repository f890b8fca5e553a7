package dev.jangada.storage.s3;

import dev.jangada.storage.PartNames;
import dev.jangada.storage.Storage;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.storage.table.TableCommitContract;
import dev.jangada.storage.table.TestTable;
import dev.jangada.testsupport.LongForm;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

@LongForm
class S3TableCommitIT extends TableCommitContract {
    private static final AtomicInteger TABLES = new AtomicInteger();

    @Override
    protected TestTable newTable() {
        return new TestTable(TestOutput.STORAGE, TestStore.path("lake-" + TABLES.incrementAndGet() + "/events"));
    }

    private static String prefix(TestTable table) {
        return table.root().substring(TestStore.path("").length()) + "/";
    }

    @Override
    protected Storage intercepted(Runnable before) {
        return new S3Storage(TestStore.client(new ExecutionInterceptor() {
            @Override
            public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
                before.run();
            }
        }));
    }

    @Override
    protected List<String> leftOver(TestTable table) {
        return TestStore.keys(TestOutput.CLIENT, prefix(table) + PartNames.STAGING_MARK);
    }

    @Override
    protected int stride() {
        return 25;
    }

    @Override
    protected void discard(TestTable table) {
        TestStore.clear(TestOutput.CLIENT, prefix(table));
        TestStore.abortUploads(TestOutput.CLIENT, prefix(table));
    }
}
