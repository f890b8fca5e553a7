package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.OutputArea;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StoredFiles;
import java.io.IOException;
import java.util.List;

/** The contract for the {@link StoredFiles} of every storage. */
public final class StoredFilesContract {

    private static final byte[] CONTENT = {1, 2, 3};

    private StoredFilesContract() {}

    /** Tests the stored outputs of a prepared output area. Leaves one file, which the end of the job must remove. */
    public static void use(OutputArea area) throws IOException {
        StoredFiles files = area.storedFiles();
        files.delete(name -> true);
        try (StoredFiles.Writer unfinished = files.create("job-2.0")) {
            unfinished.write(CONTENT, 0, 1);
        }
        assertThat(files.open("job-2.0")).isEmpty();
        for (String name : List.of("job-2.0", "job-2.0", "job-2-3.0")) {
            write(files, name);
        }
        files.delete("job-2-3.0"::equals);
        assertThat(files.open("job-2-3.0")).isEmpty();
        try (ReadableFile file = files.open("job-2.0").orElseThrow()) {
            byte[] read = new byte[2];
            assertThat(file.read(1, read, 0, 2)).isEqualTo(2);
            assertThat(read).containsExactly(2, 3);
            assertThat(file.read(3, read, 0, 2)).isNegative();
        }
    }

    /** Asserts that an ended job has no stored outputs, and that a late attempt cannot create one. */
    public static void assertOver(OutputArea area) throws IOException {
        assertThat(area.storedFiles().open("job-2.0")).isEmpty();
        assertThatThrownBy(() -> write(area.storedFiles(), "job-2.0")).hasMessageContaining("has ended");
        assertThat(area.storedFiles().open("job-2.0")).isEmpty();
    }

    private static void write(StoredFiles files, String name) throws IOException {
        try (StoredFiles.Writer writer = files.create(name)) {
            writer.write(CONTENT, 0, CONTENT.length);
            writer.commit();
        }
    }
}
