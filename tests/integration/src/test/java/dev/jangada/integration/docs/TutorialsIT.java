package dev.jangada.integration.docs;

import dev.jangada.integration.support.UserShell;
import dev.jangada.s3server.S3Server;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands and programs of the tutorials, and compares their output with the pages. */
class TutorialsIT {
    @TempDir
    private Path directory;

    @Test
    void jobTutorialsPrintTheOutputThatTheyShow() throws Exception {
        new PageScript()
                .follow("docs/tutorials/first-job.md")
                .follow("docs/tutorials/csv-to-parquet.md")
                .follow("docs/tutorials/joins-and-iteration.md")
                .run(directory, Map.of());
    }

    @Test
    void sqlTutorialPrintsTheOutputThatItShows() throws Exception {
        new PageScript().follow("docs/tutorials/sql.md").run(directory, Map.of());
    }

    @Test
    @LongForm
    void debuggingGuideShowsAFailureWithItsSourceLineAndRecord() throws Exception {
        new PageScript()
                .add("exec 2>printed")
                .follow("docs/guides/debugging.md")
                .add("for text in NumberFormatException Total.java:6 'numbers.txt.* 4'; do grep -v '^+' printed"
                        + " | grep \"$text\"; done")
                .run(directory, Map.of());
    }

    @Test
    void pythonTutorialPrintsTheOutputThatItShows() throws Exception {
        Tool.PYTHON_NEWEST.require();
        new PageScript().follow("docs/tutorials/python.md").run(directory, python());
    }

    @Test
    @LongForm
    void cacheTutorialPrintsTheOutputThatItShows() throws Exception {
        Tool.PYTHON_NEWEST.require();
        new PageScript().follow("docs/tutorials/growing-directory.md").run(directory, python());
    }

    @Test
    @LongForm
    void nightlyTutorialPrintsTheOutputThatItShows() throws Exception {
        Tool.PYTHON_NEWEST.require();
        new PageScript().follow("docs/tutorials/nightly-table.md").run(directory, python());
    }

    @Test
    @LongForm
    void corpusAndInferenceTutorialsPrintTheOutputThatTheyShow() throws Exception {
        Tool.PYTHON_NEWEST.require();
        new PageScript()
                .follow("docs/tutorials/python-corpus.md")
                .follow("docs/tutorials/python-inference.md")
                .run(directory, python());
    }

    @Test
    @LongForm
    void pythonProjectPassesItsTestsAndRuns() throws Exception {
        Tool.PYTHON_NEWEST.require();
        new PageScript()
                .add("jangada init python | grep '^  python3 ' >commands")
                .add(". ./commands >printed")
                .add("grep 'BR.*4,\\?500' printed")
                .run(directory, python());
    }

    /** Takes the place of the wheel, which only a release has. {@code release/check-installation} installs it. */
    private static Map<String, String> python() {
        return Map.of(
                "PYTHONDONTWRITEBYTECODE",
                "1",
                "PYTHONPATH",
                UserShell.PACKAGES.resolve("python").toString());
    }

    @Test
    @LongForm
    void failoverTutorialEndsWithIdenticalOutputs() throws Exception {
        new PageScript()
                .add("trap 'jangada cluster stop --dir cluster || true' EXIT")
                .follow("docs/tutorials/failover.md")
                .run(directory, Map.of());
    }

    @Test
    @LongForm
    void replacingAllMachinesAndTheCodeRepeatsNoWork() throws Exception {
        try (S3Server s3 = S3Server.start(directory.resolve("s3"))) {
            new PageScript()
                    .add("STORAGE=s3://" + S3Server.BUCKET)
                    .add("trap 'kill $(jobs -p) || true' EXIT")
                    .follow("docs/tutorials/replace-everything.md")
                    .run(directory, s3.environment());
        }
    }
}
