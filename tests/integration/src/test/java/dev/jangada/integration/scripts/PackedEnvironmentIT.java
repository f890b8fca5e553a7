package dev.jangada.integration.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.cli.TestTerminal;
import dev.jangada.integration.support.Grants;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs commands in packed environments, on one worker that has a sandbox if the system allows it. */
@Tag("processes")
class PackedEnvironmentIT {
    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, 1)
            .secured()
            .launchedWith(
                    options -> options.withVariable("JANGADA_SANDBOX", "auto").withVariable("JANGADA_ALLOW_WRITE", ""));

    private static final Map<String, Path> PROFILES = new HashMap<>();

    /** Appends the environment's path to a file in it, and is slow enough that the second task has to wait. */
    private static final String UNPACK = "sleep 1; cd $(dirname $0); pwd >>../unpacked";

    private static final String REPORT = "cat $(dirname $0)/../unpacked";

    private Path directory = Path.of("");
    private int jobs;

    @BeforeEach
    void writeInput() throws IOException {
        Tool.FLOCK.require();
        new Grants(cluster.masterAddresses()).share(cluster.data());
        directory = Files.createTempDirectory(cluster.data(), "test");
        Files.writeString(directory.resolve("input"), "a\nb\n");
    }

    private static String masters(String user) {
        Path profile = PROFILES.computeIfAbsent(
                user,
                name -> new CertificateAuthority(cluster.cluster().directory().resolve("security"))
                        .issue(
                                "user/" + name + "/submit",
                                List.of(),
                                Duration.ofDays(1),
                                cluster.data().resolve("profile-" + name)));
        return profile + "@" + cluster.cluster().master("m1").api();
    }

    /** Returns the distinct lines of the mapper, or the messages if the job fails. */
    private String run(int exitCode, String user, Path archive, String mapper) throws IOException {
        Path output = directory.resolve("out" + ++jobs);
        TestTerminal terminal = new TestTerminal();
        int code = terminal.run(
                "stream",
                directory.resolve("input").toString(),
                "--mapper=" + mapper,
                "--reducer=uniq",
                "--partial-input",
                "--attempts=1",
                "--split-size=2",
                "--environment=" + archive,
                "--output=" + output,
                "--masters=" + masters(user));
        assertThat(code).as(terminal.err()).isEqualTo(exitCode);
        return code == 0 ? Files.readString(output.resolve("part-r-00000")).strip() : terminal.err();
    }

    @Test
    void environmentIsUnpackedOnceForEachUser() throws Exception {
        Path archive = directory.resolve("env.tar.gz");
        TinyEnvironments.pack(archive, "conda-unpack", UNPACK, "python3", REPORT);

        String ofAna = run(0, "ana", archive, "python3");
        assertThat(ofAna).hasLineCount(1).endsWith("/files/bin");
        Files.writeString(Path.of(ofAna).resolve("../unpacked"), "changed\n");

        assertThat(run(0, "ana", archive, "python3")).isEqualTo("changed");
        assertThat(run(0, "bob", archive, "python3"))
                .hasLineCount(1)
                .endsWith("/files/bin")
                .isNotEqualTo(ofAna);
        Tool.BUBBLEWRAP.require();
        assertThat(run(0, "bob", archive, "test -e " + ofAna + " && echo seen || echo hidden"))
                .isEqualTo("hidden");
    }

    @Test
    void archiveCannotWriteOutsideItsDirectory() throws Exception {
        TinyEnvironments.shell(directory, """
                mkdir -p a b/link && ln -s .. a/link && touch b/link/ready ready &&
                tar -cf link.tar -C a link -C ../b link/ready && tar -cPf parent.tar -C a ../ready""");

        assertThat(run(1, "ana", directory.resolve("link.tar"), "cat")).contains("cannot unpack", "link/ready");
        assertThat(run(1, "ana", directory.resolve("parent.tar"), "cat")).contains("cannot unpack");
    }

    @Test
    void failedUnpackingIsNotKept() throws Exception {
        Path archive = directory.resolve("env.tar");
        String failsOnce = "cd $(dirname $0); [ -e ../../tried ] || { touch ../../tried ../half; exit 9; }";
        TinyEnvironments.pack(archive, "conda-unpack", failsOnce, "list", "ls $(dirname $0)/..");

        assertThat(run(1, "ana", archive, "list")).contains("cannot unpack", "code 9");
        assertThat(run(0, "ana", archive, "list")).isEqualTo("bin");
    }

    @Test
    void missingArchiveIsRefused() throws IOException {
        assertThat(run(2, "ana", directory.resolve("none.tar"), "cat")).contains("cannot use the environment");
    }

    @Test
    @LongForm
    void condaEnvironmentProvidesPython() throws Exception {
        Tool.MICROMAMBA.require();
        Tool.ZSTD.require();
        Path tool = Tool.PYTHON_NEWEST.require("bin/conda-pack");
        TinyEnvironments.shell(
                directory,
                "micromamba create -qy -p $PWD/env --override-channels -c conda-forge python=3.11 && " + tool
                        + " -q -p env -o env.tar && rm -rf env && zstd -q1 --rm env.tar");

        String script = "import ssl, sys; print(sys.version_info[1], sys.prefix in ssl.get_default_verify_paths()[3])";
        assertThat(run(0, "ana", directory.resolve("env.tar.zst"), "python3 -c '" + script + "'"))
                .isEqualTo("11 True");
    }
}
