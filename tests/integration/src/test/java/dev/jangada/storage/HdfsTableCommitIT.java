package dev.jangada.storage;

import dev.jangada.integration.storage.HdfsServer;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.hadoop.HdfsPaths;
import dev.jangada.storage.local.LocalStorage;
import dev.jangada.storage.table.InterceptedFiles;
import dev.jangada.storage.table.TableCommitContract;
import dev.jangada.storage.table.TestTable;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/** The publisher is stopped before each change. The test on a local disk also stops the same code before each read. */
@LongForm
class HdfsTableCommitIT extends TableCommitContract {

    @Override
    protected TestTable newTable() throws IOException {
        return new TestTable(
                new LocalStorage(HdfsPaths.PATHS), HdfsServer.shared().root() + "/" + UUID.randomUUID() + "/events");
    }

    @Override
    protected Storage intercepted(Runnable before) {
        return new LocalStorage(new InterceptedFiles(HdfsPaths.PATHS, operation -> {
            if (operation.equals("change")) {
                before.run();
            }
        }));
    }

    @Override
    protected List<String> leftOver(TestTable table) throws IOException {
        return LocalPaths.children(HdfsPaths.of(PartNames.output(table.root()))).stream()
                .map(path -> path.getFileName().toString())
                .filter(name -> !name.equals("events"))
                .toList();
    }

    @Override
    protected int stride() {
        return 15;
    }
}
