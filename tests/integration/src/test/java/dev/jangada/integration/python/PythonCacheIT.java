package dev.jangada.integration.python;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.CacheContract;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code cache} in Python scripts. */
@Tag("processes")
class PythonCacheIT extends CacheContract {
    @BeforeEach
    void requirePython() {
        Tool.PYTHON_NEWEST.require();
    }

    @Override
    protected String program(int factor, int threshold) throws IOException {
        shell().write("scale.py", "FACTOR = " + factor + "\n");
        shell().write("sums.py", """
                import jangada, scale
                def define(job):
                    seen = job.counter("seen")
                    def scaled(line):
                        seen.add()
                        with open("calls", "a") as log:
                            log.write("x")
                        return int(line) * scale.FACTOR
                    numbers = job.read_text().map(scaled).cache()
                    numbers.filter(lambda n: n > %d).key_by(lambda n: n %% 10).sum().write_text()
                jangada.run(define)
                """.formatted(threshold));
        return "python3 sums.py";
    }

    @Test
    void sessionsReuseAndResumeFinishedWork() {
        String tests = UserShell.PACKAGES.resolve("python/tests").toString();

        assertThat(shell().succeed("cd " + tests + "; python3 -m unittest test_reuse"))
                .contains("OK");
    }
}
