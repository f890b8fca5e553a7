package dev.jangada.integration.python;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Python package: its own unit tests, and jobs on a laptop. */
@Tag("processes")
class PythonIT {
    @TempDir
    private Path directory;

    private UserShell shell() {
        return new UserShell(directory);
    }

    @BeforeEach
    void requirePython() {
        Tool.PYTHON_NEWEST.require();
    }

    private String tests(String module) {
        return shell().succeed("cd " + UserShell.PACKAGES.resolve("python/tests") + "; python3 -m unittest " + module);
    }

    @Test
    void unitTestsPass() {
        assertThat(tests("test_identity test_imports test_local test_values test_versions"))
                .contains("OK");
    }

    @Test
    void engineAgreesWithTheLocalRunner() {
        assertThat(tests("test_engine.OperatorsTest")).contains("OK");
    }

    @Test
    @LongForm
    void filesDataSetsAndFailuresWorkOnTheEngine() {
        assertThat(tests("test_engine.FilesTest test_engine.FailuresTest")).contains("OK");
    }

    @Test
    void sessionRunsActionsAndSurvivesBadData() {
        assertThat(tests("test_session.ActionsTest test_session.BadDataTest")).contains("OK");
    }

    @Test
    void sessionKeepsItsInterpretersButNoStateOfAJob() {
        assertThat(tests("test_forks")).contains("OK");
    }

    @Test
    void tablesHaveOneMeaningAndLookingIsCheap() {
        assertThat(tests("test_tables")).contains("OK");
    }

    @Test
    void ibisGivesTheRowsOfDuckDb() {
        assertThat(shell().succeed("cd " + UserShell.PACKAGES.resolve("python/tests") + "; " + Tool.IBIS.require()
                        + " -m unittest test_ibis"))
                .contains("OK");
    }

    @Test
    void functionUnpicklesAnObjectOfAClassOfTheScript() throws IOException {
        shell().write("job.py", """
                import pickle, jangada
                class Model:
                    def predict(self): return 7
                with open("model.pkl", "wb") as file:
                    pickle.dump(Model(), file)
                def predict(number):
                    with open("model.pkl", "rb") as file:
                        return pickle.load(file).predict()
                jangada.run(lambda job: job.of([1]).map(predict).write_text())
                """);
        shell().succeed("python3 job.py --output out");
        assertThat(shell().lines("out")).containsExactly("7");
    }

    @Test
    void sessionRunsQueries() {
        assertThat(tests("test_session.SqlTest")).contains("OK");
    }

    /** The interpreter of a virtual environment is a link to an installation that is not on the PATH. */
    @Test
    @LongForm
    void sandboxedClusterRunsThePythonOfAVirtualEnvironment() {
        shell().succeed("""
                python3 -m venv --without-pip --system-site-packages venv
                export PATH=$PWD/venv/bin:$(dirname "$(command -v jangada)"):/usr/bin:/bin JANGADA_ALLOW_WRITE=
                export JANGADA_MASTERS=$(jangada cluster start --dir cluster --master-count 1 --worker-count 1)
                trap 'jangada cluster stop --dir cluster' EXIT
                echo raft raft > in
                python3 $EXAMPLES/python/wordcount.py in --output out
                """);
        assertThat(shell().lines("out")).containsExactly("raft\t2");
    }

    @Test
    void tablesKeepTheirTypes() {
        assertThat(tests("test_session.ArrowTest")).contains("OK");
    }

    @Test
    @LongForm
    void filesOfOtherWritersGiveTheRecordsOfPyarrow() {
        String corpora = System.getProperty("jangada.corpora", "");
        Assumptions.assumeTrue(Files.isDirectory(Path.of(corpora, "parquet")), "skipped: set -Djangada.corpora");
        assertThat(shell().succeed("cd " + UserShell.PACKAGES.resolve("python/tests") + "; JANGADA_CORPORA=" + corpora
                        + " python3 -m unittest test_session.CorpusTest"))
                .contains("OK");
    }

    @Test
    @LongForm
    void typeHintsFindWrongFunctions() throws IOException {
        shell().write("wrong.py", """
                from jangada import JobBuilder
                def double(number: int) -> int: return 2 * number
                def define(job: JobBuilder) -> None:
                    lines = job.read_text()
                    lines.filter(lambda line, stop: line not in stop, lines.broadcast_list()).map(len).map(double, retries=1)
                    lines.map(lambda line: line.uper())
                    lines.map(double)
                    lines.flat_map(len)
                    lines.filter(lambda first, second: True)
                    lines.key_by(len).map_values(double)
                    lines.key_by(len).map(str.upper)
                    lines.map(len).map(lambda size: size + "x")
                    lines.map(len, on_error="ignore")
                """);
        String found = shell().fail("python3 -m mypy --cache-dir cache --ignore-missing-imports"
                + " $PYTHONPATH/jangada $EXAMPLES/python/*.py wrong.py");
        assertThat(found.lines()
                        .filter(line -> line.contains("error:"))
                        .map(line -> line.split(": ", 2)[0])
                        .distinct())
                .as(found)
                .containsExactlyElementsOf(IntStream.rangeClosed(6, 13)
                        .mapToObj(line -> "wrong.py:" + line)
                        .toList());
    }

    @Test
    void tasksSeeTheValuesOfTheSubmitter() throws IOException {
        shell().write("words/stop.txt", "0.97");
        shell().write("words/__init__.py", """
                import functools, pathlib
                HERE = pathlib.Path(__file__).parent
                LIMIT = 0.5
                class Settings:
                    largest = 1.0
                    def unit(self): return "class"
                    class Inner:
                        size = 1
                @functools.singledispatch
                def kind(value): return "any"
                def keeps(number):
                    return LIMIT < number < Settings.largest and str(number) != (HERE / "stop.txt").read_text()
                """);
        shell().write("job.py", """
                import argparse, dataclasses, functools, multiprocessing, jangada, words
                parser = argparse.ArgumentParser()
                parser.add_argument("--limit", type=float, default=0.5)
                ARGS, rest = parser.parse_known_args()
                @dataclasses.dataclass
                class Config:
                    limit: float = 0.5
                CONFIG = Config()
                @functools.cache
                def limit():
                    return CONFIG.limit
                def checks(number):
                    import words
                    assert (words.Settings().unit(), words.Settings.Inner.size, words.keeps.size, words.kind(1)) == ("script", 2, 3, "int")
                    return number, number > ARGS.limit, number > limit(), words.keeps(number)
                def in_children(numbers):
                    with multiprocessing.get_context("spawn").Pool(1) as pool:
                        return pool.map(checks, list(numbers))
                if __name__ == "__main__":
                    CONFIG.limit = words.LIMIT = 0.9
                    words.Settings.largest = 0.98
                    words.Settings.unit = lambda self: "script"
                    words.Settings.Inner.size, words.keeps.size = 2, 3
                    words.kind.register(int, lambda value: "int")
                    jangada.run(lambda job: job.read_text().map(float).map_partitions(in_children).write_text(), rest)
                """);
        shell().succeed("printf '0.6\\n0.95\\n0.97\\n0.99\\n' > in; python3 job.py in --limit 0.9 --output out");
        assertThat(shell().lines("out"))
                .containsExactly(
                        "0.6\tfalse\tfalse\tfalse",
                        "0.95\ttrue\ttrue\ttrue",
                        "0.97\ttrue\ttrue\tfalse",
                        "0.99\ttrue\ttrue\tfalse");
    }

    @Test
    void otherVersionOfALibraryFailsBeforeAnyFunctionRuns() throws IOException {
        shell().write("mine/site-packages/model.py", "__version__ = '2.1.0'");
        shell().write("theirs/model.py", "__version__ = '1.9.0'");
        shell().write("python", "#!/bin/sh\nPYTHONPATH=%s/theirs exec python3 \"$@\"\n".formatted(directory));
        shell().write("job.py", """
                import jangada, model
                jangada.run(lambda job: job.of([1]).map(lambda n: print("function has run") or model.__version__).write_text())
                """);
        assertThat(shell().fail("chmod +x python; PYTHONPATH=$PYTHONPATH:mine/site-packages python3 job.py"
                        + " --python ./python"))
                .contains("submitted with model 2.1", "it is 1.9")
                .doesNotContain("function has run");
    }

    @Test
    void notebookRunsUnderJupyter() {
        assertThat(shell().succeed("""
                        python3 -c '
                        import nbclient, nbformat, sys
                        notebook = nbformat.read(sys.argv[1], 4)
                        nbclient.execute(notebook)
                        print([output.get("text") or output.data["text/plain"] for cell in notebook.cells for output in cell.get("outputs", [])])
                        ' $EXAMPLES/python/notebook.ipynb
                        """)).contains("Word(text='raft', count=2)", "raft      2");
    }

    @Test
    void exceptionShowsItsTracebackAndItsRecord() throws IOException {
        shell().write("lib/parsing.py", "def parse(line):\n    print('parsing', line)\n    return int(line)\n");
        shell().write("job.py", """
                from jangada import run

                def parse(line):
                    from lib.parsing import parse
                    return parse(line)

                def define(job):
                    job.read_text().map(parse).write_text()

                if __name__ == "__main__":
                    run(define)
                """);
        assertThat(shell().fail("printf '1\\n2\\nthree\\n4\\n' > in; python3 job.py in --output out"))
                .contains(
                        "map, write_text (job.py:8) failed: ValueError",
                        "at parsing.py:3, on the record 'three' (file in, offset 4)")
                .contains("| Traceback (most recent call last)", "| parsing 2")
                .doesNotContain("_functions.py", "dev.jangada");
    }
}
