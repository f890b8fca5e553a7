package dev.jangada.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.storage.HdfsServer;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Storage;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.support.HadoopInstallation;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the adapter asks of Hadoop. Hadoop has its own class loader, so the tests use reflection. */
class HadoopFileSystemsIT {

    @Test
    void fileSystemsThatDifferOnlyOutsideTheHostAreDistinct(@TempDir Path directory) throws IOException {
        List<String> authorities = List.of("prod@localhost", "test@localhost", "prod_data", "test_data");
        StringBuilder site = new StringBuilder("<configuration>");
        for (int i = 0; i < authorities.size(); i++) {
            Path files = Files.createDirectory(directory.resolve("files-" + i));
            Files.writeString(files.resolve("a"), "x".repeat(i + 1));
            site.append("<property><name>fs.viewfs.mounttable.%s.link./in</name><value>%s</value></property>"
                    .formatted(authorities.get(i), files.toUri()));
        }
        Files.writeString(directory.resolve("core-site.xml"), site + "</configuration>");
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("HADOOP_CONF_DIR", directory.toString());
        Storage storage = new HadoopStorage(HadoopClassLoader.paths(new HadoopInstallation(environment)));

        List<InputFile> files = new ArrayList<>();
        for (String authority : authorities) {
            files.addAll(storage.list("viewfs://" + authority + "/in/a"));
        }

        assertThat(files).extracting(InputFile::length).containsExactly(1L, 2L, 3L, 4L);
        assertThat(files).extracting(InputFile::identity).doesNotHaveDuplicates();
    }

    @Test
    void fileIsReplicatedAndEachBlockIsSyncedDespiteErasureCoding() throws Exception {
        Path directory = Files.createDirectory(HdfsPaths.of(HdfsServer.shared().root() + "/coded"));
        call(
                call(directory.getFileSystem(), "hadoop"),
                "setErasureCodingPolicy",
                call(directory, "hadoop"),
                "RS-6-3-1024k");
        Path file = directory.resolve("part");

        for (StandardOpenOption how : List.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND)) {
            try (FileChannel channel = FileChannel.open(file, how, StandardOpenOption.WRITE)) {
                DurableFiles.writeAll(channel, ByteBuffer.allocate(10));
                Object stream = call(field(channel, "out"), "getWrappedStream");

                assertThat(call(stream, "hasCapability", "hsync")).isEqualTo(true);
                assertThat(field(stream, "shouldSyncBlock")).isEqualTo(true);
            }
            // An append needs all replicas, and the server has one DataNode.
            call(call(file.getFileSystem(), "hadoop"), "setReplication", call(file, "hadoop"), (short) 1);
        }
        assertThat(Files.size(file)).isEqualTo(20);
    }

    @Test
    void stagingDirectoryOutsideTheTableIsPrivate() throws Exception {
        String place = HdfsServer.shared().root() + "/private";
        Storages.byPath()
                .output(place + "/table/day=1", new JobIdentity("c", "life", "job-1"))
                .prepare(false);

        Path outer = LocalPaths.children(HdfsPaths.of(place)).stream()
                .sorted()
                .toList()
                .get(0);
        Object status = call(call(outer.getFileSystem(), "hadoop"), "getFileStatus", call(outer, "hadoop"));

        assertThat(call(status, "getPermission")).hasToString("rwx------");
    }

    private static Object call(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        Method method = Stream.of(
                        target.getClass().getDeclaredMethods(),
                        target.getClass().getMethods())
                .flatMap(Stream::of)
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        return method.invoke(target, arguments);
    }

    private static Object field(Object target, String name) throws ReflectiveOperationException {
        Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(target);
    }
}
