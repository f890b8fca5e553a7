package dev.jangada.integration.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resumes streaming jobs by repeating their command lines, and compares the outputs with those of fresh runs. */
@Tag("processes")
class ScriptResumeIT {
    private static final String BUG = "exit 3";
    private static final String KEEPS_MAPS = "keeps the results of 3 of 3 map tasks";

    @TempDir
    private static Path cluster;

    private static String masters = "";

    @TempDir
    private Path directory;

    private String place = "--masters=" + masters;

    @BeforeAll
    static void start() {
        masters = TestTerminal.startCluster(cluster.resolve("cluster"), 1, 1, 1);
    }

    @AfterAll
    static void stop() {
        LocalCluster.open(cluster.resolve("cluster"), line -> {}).stop();
    }

    @BeforeEach
    void writeFiles() throws IOException {
        Files.createDirectory(directory.resolve("in"));
        for (String name : List.of("a", "b", "c")) {
            Files.writeString(directory.resolve("in").resolve(name), name + "\t1234567\n");
        }
        write("map.sh", "cat");
        write("reduce.sh", BUG);
        write("notes", "");
    }

    private void write(String name, String content) throws IOException {
        Files.writeString(directory.resolve(name), content + "\n");
    }

    private static String jangada(int exitCode, List<String> line) {
        TestTerminal terminal = new TestTerminal();
        int code = terminal.run(line.toArray(String[]::new));
        assertThat(code).as(terminal.out() + terminal.err()).isEqualTo(exitCode);
        return terminal.out() + terminal.err();
    }

    private String stream(int exitCode, String... more) {
        List<String> line = new ArrayList<>(List.of("stream", "--mapper=sh map.sh", "--reducer=sh ./reduce.sh"));
        List.of("map.sh", "reduce.sh", "notes").forEach(file -> line.add("--file=" + directory.resolve(file)));
        line.addAll(List.of("--split-size=10", "--attempts=1", "--hold-after=0s", place));
        line.addAll(List.of(more));
        return jangada(exitCode, line);
    }

    private String input() {
        return directory.resolve("in").toString();
    }

    private String output(String name) {
        return "--output=" + directory.resolve(name);
    }

    /** Runs the job until its reducer fails, and fixes the reducer. Returns the option that resumes the job. */
    private String failAndFix() throws IOException {
        String printed = stream(1, input(), output("out"));
        String id = printed.lines().findFirst().orElseThrow();
        assertThat(printed).contains("with --resume " + id, "on_error=\"skip\"").doesNotContain("--skip-records");
        write("reduce.sh", "cat");
        return "--resume=" + id;
    }

    private void assertEqualsFreshRun(String... options) throws IOException {
        List<String> line = new ArrayList<>(List.of(input(), output("fresh")));
        line.addAll(List.of(options));
        stream(0, line.toArray(String[]::new));
        assertThat(Outputs.parts(directory.resolve("out"))).isEqualTo(Outputs.parts(directory.resolve("fresh")));
    }

    @Test
    void fixedReducerKeepsTheMaps() throws IOException {
        String resume = failAndFix();
        String id = resume.substring("--resume=".length());
        assertThat(jangada(2, List.of("jobs", "resume", id, "--skip-records=1", place)))
                .contains("with --resume " + id);
        assertThat(stream(2, resume, input() + "/a")).contains("other inputs");
        assertThat(stream(2, resume, output("other"))).contains("another --output");
        assertThat(stream(2, resume, "--reduce-tasks=2")).contains("--reduce-tasks");
        assertThat(stream(2, "--keep-results")).contains("need --resume");
        assertThat(stream(0, resume, "--dry-run")).contains("is unchanged. If it is resumed");
        assertThat(stream(1, resume, "--key-fields=2", "--keep-results")).contains("do not fit together");

        assertThat(stream(0, resume, input(), output("out"))).contains(KEEPS_MAPS);

        assertEqualsFreshRun();
    }

    @Test
    void changedMapperRunsAgain() throws IOException {
        String resume = failAndFix();
        write("map.sh", "tr a-z A-Z");

        assertThat(stream(0, resume)).contains("keeps no results", "the code of mapper");

        assertEqualsFreshRun();
    }

    @Test
    void scriptOfTheReducerCountsForAMapperThatUsesIt() throws IOException {
        write("map.sh", "cat; head -c 3 reduce.sh; echo");
        String resume = failAndFix();

        assertThat(stream(0, resume)).contains("keeps no results", "the code of mapper");

        assertEqualsFreshRun();
    }

    @Test
    @LongForm
    void fileThatNoCommandNamesCountsForAll() throws IOException {
        String resume = failAndFix();
        write("notes", "changed");

        assertThat(stream(0, resume, "--keep-results")).contains(KEEPS_MAPS, "although the code of mapper");
    }

    @Test
    @LongForm
    void changedVariableRepeatsTheMaps() throws IOException {
        write("map.sh", "sed s/1/$DIGIT/");
        String resume = failAndFix();

        assertThat(stream(0, resume, "--env=DIGIT=9")).contains("keeps no results", "an option or argument");

        assertEqualsFreshRun("--env=DIGIT=9");
    }

    @Test
    @LongForm
    void uploadedInputsAreKept() throws IOException {
        String id = stream(1, input(), output("out"), "--upload")
                .lines()
                .findFirst()
                .orElseThrow();
        write("reduce.sh", "cat");

        assertThat(stream(0, input(), "--upload", "--resume=" + id)).contains("is resumed and keeps");

        assertEqualsFreshRun();
    }

    @Test
    void embeddedRunIsResumed() throws IOException {
        place = "--state-dir=" + directory.resolve("state");

        assertThat(stream(0, failAndFix(), "--json")).contains(KEEPS_MAPS, "SUCCEEDED");

        assertThat(directory.resolve("out/part-r-00000")).content().hasLineCount(3);
    }

    @Test
    void changedEnvironmentRepeatsTheMaps() throws Exception {
        Tool.FLOCK.require();
        Path archive = directory.resolve("env.tar");
        String option = "--environment=" + archive;
        write("map.sh", "cat; version");
        TinyEnvironments.pack(archive, "version", "echo one");
        String id =
                stream(1, input(), output("out"), option).lines().findFirst().orElseThrow();
        write("reduce.sh", "cat");
        TinyEnvironments.pack(archive, "version", "echo two");

        assertThat(stream(0, option, "--resume=" + id)).contains("keeps no results", "the environment has changed");

        assertThat(directory.resolve("out/part-r-00000"))
                .content()
                .contains("two")
                .doesNotContain("one");
    }
}
