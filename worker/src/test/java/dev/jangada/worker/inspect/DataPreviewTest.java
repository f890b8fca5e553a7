package dev.jangada.worker.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.DataQuery;
import dev.jangada.protocol.v1.InspectionAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataPreviewTest {

    /** Such a directory can contain the outputs of other users, and a preview reads subdirectories. */
    @Test
    void submitterMayNotPreviewAnOutputWithoutAManifest(@TempDir Path output) throws IOException {
        Files.writeString(output.resolve("part-r-00000"), "private\n");
        InspectionAnswer answer = DataPreview.answer(DataQuery.newBuilder()
                .setPath(output.toString())
                .setPrincipal("ana@example")
                .build());
        assertThat(answer.hasPreview()).isFalse();
        assertThat(answer.getError().toString()).contains("Only an operator may preview");
    }
}
