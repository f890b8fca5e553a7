package dev.jangada.integration.python;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the tests of the Python package with older versions. {@link PythonIT} runs them with the newest. */
@Tag("processes")
class PythonVersionsIT {
    private static final String UNITTEST =
            "cd " + UserShell.PACKAGES.resolve("python/tests") + "; python3 -m unittest ";

    @TempDir
    private Path directory;

    private UserShell shell(Tool python) {
        python.require();
        return new UserShell(directory, python);
    }

    @Test
    void oldestVersionsAreThoseThatThePackageDeclares() {
        shell(Tool.PYTHON_OLDEST).succeed("""
                python3 -c '
                import platform
                from jangada._versions import OLDEST
                for name, oldest in OLDEST.items():
                    found = platform.python_version() if name == "python" else __import__(name).__version__
                    assert found.startswith("%d.%d." % oldest), (name, found)
                '
                """);
    }

    @Test
    void packageWorksWithTheOldestVersions() {
        String printed = shell(Tool.PYTHON_OLDEST)
                .succeed(UNITTEST + "test_identity test_local test_values test_versions test_session.ActionsTest"
                        + " test_session.ArrowTest");

        assertThat(printed).endsWith("OK\n");
    }

    @Test
    @LongForm
    void otherJobsWorkWithTheOldestVersions() {
        shell(Tool.PYTHON_OLDEST)
                .succeed(UNITTEST + "test_engine test_session.BadDataTest test_session.SqlTest test_forks");
    }

    /** Python 3.13 is the newest that these releases can serve. Debian 12 has 2.2.0, and Ubuntu 24.04 has 3.0.0. */
    @ParameterizedTest
    @ValueSource(strings = {"2.2.0", "2.2.1", "3.0.0"})
    void classesAreCopiedIntactByEachCloudpickle(String version) {
        Path release = Tool.CLOUDPICKLE.require("versions/" + version);
        for (Tool python : new Tool[] {Tool.PYTHON_OLDEST, Tool.TABLE_READERS}) {
            String printed = shell(python)
                    .succeed("export PYTHONPATH='" + release + "':$PYTHONPATH;"
                            + " python3 -c 'import cloudpickle; print(cloudpickle.__version__)';" + UNITTEST
                            + "test_versions.CopiesTest");

            assertThat(printed).startsWith(version + "\n");
        }
    }
}
