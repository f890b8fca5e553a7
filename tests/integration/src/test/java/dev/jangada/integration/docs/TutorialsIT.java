package dev.jangada.integration.docs;

import dev.jangada.integration.support.UserShell;
import dev.jangada.s3server.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands and programs of the tutorials, and compares their output with the pages. */
class TutorialsIT {
    private static final String FIRST_JOB = "docs/tutorials/first-job.md";

    @TempDir
    private Path directory;

    /** The tutorials create a directory next to the clone, so they start in a temporary directory that looks like one. */
    @BeforeEach
    void linkClone() throws IOException {
        Files.createDirectory(clonePath());
        for (String name : List.of("bin", "cli", "examples", "plugins")) {
            Files.createSymbolicLink(clonePath().resolve(name), CodeBlock.PROJECT.resolve(name));
        }
    }

    @Test
    void jobTutorialsPrintTheOutputThatTheyShow() throws Exception {
        new PageScript()
                .follow(FIRST_JOB)
                .follow("docs/tutorials/csv-to-parquet.md")
                .follow("docs/tutorials/joins-and-iteration.md")
                .run(clonePath(), Map.of());
    }

    @Test
    void pythonTutorialPrintsTheOutputThatItShows() throws Exception {
        UserShell.requirePython("pyarrow", "pandas");
        new PageScript().follow("docs/tutorials/python.md").run(clonePath(), python());
    }

    @Test
    @Tag("nightly")
    void corpusAndInferenceTutorialsPrintTheOutputThatTheyShow() throws Exception {
        UserShell.requirePython("pyarrow", "numpy", "langdetect");
        new PageScript()
                .follow("docs/tutorials/python-corpus.md")
                .follow("docs/tutorials/python-inference.md")
                .run(clonePath(), python());
    }

    private static Map<String, String> python() {
        return Map.of("PYTHONDONTWRITEBYTECODE", "1", "PATH", UserShell.pythonFirst());
    }

    @Test
    @Tag("nightly")
    void failoverTutorialEndsWithIdenticalOutputs() throws Exception {
        new PageScript()
                .follow(FIRST_JOB)
                .add("trap 'jangada cluster stop --dir cluster || true' EXIT")
                .follow("docs/tutorials/failover.md")
                .run(clonePath(), Map.of());
    }

    @Test
    @Tag("nightly")
    void replacingAllMachinesAndTheCodeRepeatsNoWork() throws Exception {
        try (S3Server s3 = S3Server.start(directory.resolve("s3"))) {
            new PageScript()
                    .add("PATH=$PWD/bin:$PATH CLASSPATH=$PWD/cli/target/dist/lib/jangada-cli.jar; export CLASSPATH")
                    .add("STORAGE=s3://" + S3Server.BUCKET)
                    .add("trap 'kill $(jobs -p) || true' EXIT")
                    .follow("docs/tutorials/replace-everything.md")
                    .run(clonePath(), s3.environment());
        }
    }

    private Path clonePath() {
        return directory.resolve("clone");
    }
}
