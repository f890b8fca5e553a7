package dev.jangada.worker.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.DataFileRange;
import dev.jangada.protocol.v1.StorageAnswer;
import dev.jangada.protocol.v1.StorageQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageQueryHandlerTest {
    @TempDir
    private Path root;

    private static StorageAnswer read(String path) {
        return StorageQueryHandler.answer(StorageQuery.newBuilder()
                .setRead(DataFileRange.newBuilder().setPath(path).setLength(Integer.MAX_VALUE))
                .build());
    }

    @Test
    void otherFilesAreNotReadByNameOrThroughLinks() throws IOException {
        Path key = Files.writeString(root.resolve("worker.key"), "secret");
        Path table = Files.createSymbolicLink(
                Files.createDirectories(root.resolve("set/runs/r")).resolve("part-r-00000"), key);
        Path version = Files.createSymbolicLink(
                Files.createDirectories(root.resolve("set/versions")).resolve("0000000001.json"), key);

        for (String path : List.of(
                key.toString(),
                table.toString(),
                "FILE://" + table,
                version.toString(),
                table + "/../../../../worker.key")) {
            assertThat(read(path).hasContent()).as(path).isFalse();
            assertThat(read(path).getError()).as(path).isNotEmpty().doesNotContain("secret");
        }
    }

    @Test
    void packsOfADataSetAreRead() throws IOException {
        Path history = Files.createDirectories(root.resolve("set/history"));
        for (String name : List.of("0000000032.json", "0000000032.tables")) {
            assertThat(read(Files.writeString(history.resolve(name), name).toString())
                            .getContent()
                            .toStringUtf8())
                    .isEqualTo(name);
        }
        assertThat(read(history.resolve("0000000064.json").toString()).getError())
                .isEmpty();
    }

    @Test
    void answerIsBounded() throws IOException {
        Path table = Files.createDirectories(root.resolve("set/runs/r")).resolve("part-r-00000");
        Files.write(table, new byte[StorageQueryHandler.MAX_READ_BYTES + 1]);

        assertThat(read(table.toString()).getContent().size()).isEqualTo(StorageQueryHandler.MAX_READ_BYTES);
    }

    @Test
    void onlyDataSetsAreListed() throws IOException {
        Files.createDirectories(root.resolve("set/versions"));
        Files.createDirectories(root.resolve("private"));

        assertThat(StorageQueryHandler.answer(StorageQuery.newBuilder()
                                .setList(root.toString())
                                .build())
                        .getNamesList())
                .containsExactly("set");
    }
}
