package dev.jangada.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowestTestsTest {
    @TempDir
    Path project;

    @Test
    void slowestClassesOfThisBuildComeFirst() throws IOException {
        report("lib/core/target/surefire-reports", "p.AtOnceTest", "0.02");
        report("cli/target/failsafe-reports", "p.LongIT", "1,234.5");
        report("lib/core/target/surefire-reports", "p.ShortTest", "3.14");
        report("lib/core/target/other", "p.NoReport", "9");
        Path stale = report("cli/target/failsafe-reports", "p.EarlierBuildIT", "99");
        Files.setLastModifiedTime(stale, FileTime.fromMillis(1_000));

        assertThat(SlowestTests.slowest(project, 2_000, 2))
                .containsExactly(" 1234.5 s  p.LongIT", "    3.1 s  p.ShortTest");
    }

    private Path report(String folder, String name, String seconds) throws IOException {
        return Files.writeString(
                Files.createDirectories(project.resolve(folder)).resolve("TEST-" + name + ".xml"),
                "<testsuite version=\"3\" name=\"" + name + "\" time=\"" + seconds + "\"/>");
    }
}
