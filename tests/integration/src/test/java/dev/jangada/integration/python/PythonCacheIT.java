package dev.jangada.integration.python;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.CacheContract;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.Tier;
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
    void anotherResultGivesAnotherIdentity() {
        String tests = UserShell.PACKAGES.resolve("python/tests").toString();
        String mutations = Tier.isLongForm() ? "all" : "sample";

        assertThat(shell().succeed("cd " + tests + "; MUTATIONS=" + mutations + " python3 -m unittest test_mutations"))
                .contains("OK");
    }

    @Test
    void summariesNameTheModuleThatHasChanged() throws IOException {
        shell().write("rules.py", "def scale(n): return n * 11\ndef show(n): return n // 0\n");
        shell().write("job.py", """
                import jangada, rules
                jangada.run(lambda job: job.of([1]).map(rules.scale).cache().distinct().map(rules.show).write_text())
                """);
        String job = "python3 job.py --cache cache --output out --state-dir state --attempts 1";
        shell().fail(job);
        shell().write("rules.py", "def scale(n): return n * 12\ndef show(n): return n\n");

        assertThat(shell().succeed(job + " --resume job-1")).contains("has changed in the module rules");
        assertThat(shell().lines("out")).containsExactly("12");
        assertThat(shell().succeed("sed -i s/12/13/ rules.py; " + job + " --overwrite"))
                .containsPattern("changed: .*the module rules");
    }

    @Test
    void duckDbAndPolarsNeedAVersion() throws IOException {
        Tool.TABLE_READERS.require();
        shell().write("job.py", """
                import duckdb, jangada, polars
                polars.DataFrame({"rate": [11]}).write_parquet("rates-1.parquet")
                def query(n): return duckdb.sql("SELECT rate FROM 'rates-1.parquet'").fetchone()[0]
                def scan(n): return polars.read_parquet(f"rates-{n}.parquet").item()
                with jangada.connect(cache="cache", python="python3") as session:
                    for function in (query, scan):
                        try:
                            session.of([1]).map(function).cache().collect()
                        except jangada.JobFailed as failure:
                            print("refused:", failure)
                    print("later:", session.of([1]).map(abs).cache().map(query).map(lambda n: n + scan(1)).collect())
                """);

        String printed = new UserShell(shell().directory(), Tool.TABLE_READERS)
                .succeed("PYTHONPATH=$PYTHONPATH:" + Tool.CLOUDPICKLE.require("versions/3.0.0") + " python3 job.py");

        assertThat(printed)
                .containsPattern("refused: .*query .*native code of _?duckdb.*version=")
                .containsPattern("refused: .*scan .*native code of .*version=")
                .contains("later: [22]");
    }

    @Test
    void sessionsReuseAndResumeFinishedWork() {
        String tests = UserShell.PACKAGES.resolve("python/tests").toString();

        assertThat(shell().succeed("cd " + tests + "; python3 -m unittest test_reuse"))
                .contains("OK");
    }
}
