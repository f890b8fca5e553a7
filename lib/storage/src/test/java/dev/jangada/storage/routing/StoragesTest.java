package dev.jangada.storage.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.FakeStorage;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.local.LocalStorage;
import dev.jangada.storage.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoragesTest {

    @TempDir
    private Path directory;

    @Test
    void storageIsFoundByTheSchemeOfAPath() throws StorageException {
        assertThat(Storages.forPath("fake://host/x")).isSameAs(FakeStorage.INSTANCE);
        assertThat(Storages.forPath("FAKE:x")).isSameAs(FakeStorage.INSTANCE);
        assertThat(Storages.forPath("fake:/x")).isSameAs(FakeStorage.INSTANCE);
        assertThat(Storages.forPath("notes:x")).isSameAs(LocalStorage.INSTANCE);
        assertThatThrownBy(() -> Storages.forPath("other:/x")).hasMessageContaining("no storage for other:");
        assertThat(Storages.isSetting("FAKE_PASSWORD")).isTrue();
        assertThat(Storages.isSetting("PASSWORD")).isFalse();
    }

    @Test
    void filesOfOneJobMayLieInSeveralStorages() throws IOException {
        Path file = Files.writeString(directory.resolve("in.txt"), "x");
        Storage storage = Storages.byPath();
        List<InputFile> files = new ArrayList<>(storage.list(file.toString()));
        files.addAll(storage.list("fake://x"));
        assertThat(files).extracting(InputFile::path).containsExactly(file.toString(), "fake://x");

        try (ReadableFile opened = storage.open(files.get(0).path())) {
            assertThat(opened.length()).isEqualTo(1);
        }
        assertThatThrownBy(() -> storage.open(files.get(1).path())).hasMessageContaining("not there: fake://x");
        assertThatThrownBy(() -> storage.output("fake://out", new JobIdentity("c", "l", "job-1")))
                .hasMessageContaining("read only");
        assertThatThrownBy(() -> new Tables(storage).verify("fake://out")).hasMessageContaining("keeps no manifests");
    }

    @Test
    void outputIsComparedWithTheInputsOfItsOwnStorage() throws IOException {
        Path file = Files.writeString(directory.resolve("in.txt"), "x");
        Storage storage = Storages.byPath();
        List<String> inputs = List.of(file.toString(), "fake://x");
        List<InputFile> files = new ArrayList<>();
        for (String input : inputs) {
            files.addAll(storage.list(input));
        }
        storage.checkDisjoint(inputs, files, "fake://out");
        assertThat(FakeStorage.INSTANCE.compared).containsExactly("fake://x", "fake://x", "fake://out");
        storage.checkDisjoint(inputs, files, directory.resolve("out").toString());
        assertThatThrownBy(() -> storage.checkDisjoint(inputs, files, directory.toString()))
                .hasMessageContaining("overlap");
    }
}
