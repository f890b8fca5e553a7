package dev.jangada.storage.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.common.type.RecordedTypes;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Storage;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.upload.InputUpload;
import dev.jangada.storage.upload.UploadedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableTypesTest {
    private static final JobIdentity JOB = new JobIdentity("c1", "life", "job-1");
    private static final String WINNERS = "1/a bytes\n1/a int";

    private final Storage storage = Storages.byPath();

    @TempDir
    private Path directory;

    private String output;

    @BeforeEach
    void publish() throws IOException {
        output = directory.resolve("day=1").toString();
        OutputArea area = storage.output(output, JOB);
        area.prepare(false);
        write(area, 0, 1, "date");
        List<PartSummary> winners = List.of(write(area, 0, 2, "int"), write(area, 1, 1, "bytes"));
        area.publish(new Manifest(JOB, "test", winners, TableTypes.collect(area, winners)));
    }

    private static PartSummary write(OutputArea area, int task, int attempt, String type) throws IOException {
        try (PartFiles files = area.createFiles("part-r-0000" + task, attempt)) {
            files.append("sales/k=" + task, ".csv", 1, new byte[] {'a'}, 1);
            PartSummary part = files.commit();
            RecordedTypes types = new RecordedTypes();
            types.add(RecordedTypes.Path.ROW.member("a"), type);
            TableTypes.store(area, part, Map.of(TableTypes.tableOf("sales/k=" + task), types));
            return part;
        }
    }

    @Test
    void everyInputWithinATableHasTheTypesOfTheWinners() throws IOException {
        for (String input : List.of("", "/sales", "/sales/k=1", "/*/*/*.csv", "/sales/k=0/part-r-00000.csv")) {
            assertThat(storage.list(output + input))
                    .extracting(InputFile::types)
                    .containsOnly(WINNERS);
        }
    }

    @Test
    void changedPartHasNoTypes() throws IOException {
        Files.writeString(Path.of(output, "sales/k=1/part-r-00001.csv"), "edited");

        assertThat(storage.list(output + "/sales")).extracting(InputFile::types).containsExactly(WINNERS, "");
    }

    @Test
    void uploadKeepsTheTypes() throws IOException {
        InputUpload upload = new InputUpload();
        String input = upload.add(output, "in");
        List<byte[]> artifacts = upload.write();
        List<Path> paths = List.of(
                Files.write(directory.resolve("content"), artifacts.get(0)),
                Files.write(directory.resolve("index"), artifacts.get(1)));

        assertThat(new UploadedFiles(() -> paths, storage).list(input, "in"))
                .extracting(InputFile::types)
                .containsExactly(WINNERS, WINNERS);
    }
}
