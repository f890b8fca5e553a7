package dev.jangada.storage;

import dev.jangada.integration.storage.HdfsServer;
import dev.jangada.storage.hadoop.HdfsPaths;
import dev.jangada.storage.local.LocalPartTreeTest;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the tests of trees and of outputs with other files against HDFS. */
@LongForm
class HdfsPartTreeIT extends LocalPartTreeTest {

    private static final AtomicInteger DIRECTORIES = new AtomicInteger();
    private final HdfsServer server = HdfsServer.shared();

    @Override
    protected Path directory(Path onThisMachine) throws IOException {
        return Files.createDirectories(HdfsPaths.of(server.root() + "/trees/" + DIRECTORIES.incrementAndGet()));
    }
}
