package dev.jangada.storage;

import dev.jangada.integration.storage.HdfsServer;
import dev.jangada.storage.hadoop.HdfsPaths;
import dev.jangada.storage.local.PartitionRewriteContract;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

@LongForm
class HdfsPartitionRewriteIT extends PartitionRewriteContract {

    @Override
    protected Path directory(Path onThisMachine) throws IOException {
        return Files.createDirectories(HdfsPaths.of(HdfsServer.shared().root() + "/" + onThisMachine.getFileName()));
    }
}
