package dev.jangada.chaos.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.system.CommandResult;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/tutorials/first-cluster.md on empty hosts. Then it makes typical mistakes, which {@code jangada doctor}
 * must report.
 */
@LongForm
class FirstClusterIT {
    private static final List<String> HOSTS = List.of("m1", "m2", "m3", "w1", "w2", "admin");
    private static final Pattern BLOCK = Pattern.compile("```sh\n# On (.*?)\n(.*?)```", Pattern.DOTALL);
    private static final Pattern PORT = Pattern.compile("(?m)^\\| (\\d+) \\| (.*?) \\| (.*?) \\|");
    private static final String DOCTOR = "jangada doctor --masters blue/user/olga --path /data";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void pageLeadsToAFirstJobAndDoctorNamesMistakes() throws IOException {
        TestBedRequirement.check();
        String whole = Files.readString(Path.of("../docs/tutorials/first-cluster.md"));
        String page = whole.substring(0, whole.indexOf("## S3 instead of NFS"));
        try (TestBed bed = TestBed.create(directory, directory.resolve("shared"), HOSTS)) {
            prepare(bed, page);
            String last = "";
            for (MatchResult block : BLOCK.matcher(page).results().toList()) {
                for (String host : names(block.group(1))) {
                    last = follow(bed, host, block.group(2));
                }
            }
            assertThat(last).contains("be\t2", "HEALTHY: ");
            cutOffMasterIsNotCalledDown(bed);
            doctorNamesMistakes(bed);
        }
    }

    private static List<String> names(String list) {
        return List.of(list.replace("`", "").split(", "));
    }

    /** Closes every port that the page does not name, and resolves each host's own name as Debian does. */
    private static void prepare(TestBed bed, String page) throws IOException {
        Path debian = Files.createDirectories(bed.shared().resolve("debian"));
        for (String file : List.of("DEBIAN/postinst", "jangada-master.service", "jangada-worker.service")) {
            Files.copy(
                    Path.of("../release/debian", file),
                    debian.resolve(Path.of(file).getFileName()));
        }
        for (String name : HOSTS) {
            String allowed = PORT.matcher(page)
                    .results()
                    .filter(row -> names(row.group(2)).contains(name))
                    .flatMap(row -> names(row.group(3)).stream()
                            .map(from -> "ip saddr " + bed.host(from).address() + " tcp dport " + row.group(1)
                                    + " accept; "))
                    .collect(Collectors.joining());
            bed.host(name)
                    .shell("nft 'table inet firewall { chain input { type filter hook input priority 1; policy drop;"
                            + " iif lo accept; tcp flags & (syn | ack) != syn accept; " + allowed + "}; }'"
                            + " && sed -i 's/^" + bed.host(name).address() + " /127.0.1.1 /' /etc/hosts"
                            + " && mkdir -p /tmp/work");
        }
    }

    private static CommandResult run(TestBed bed, String host, String commands) throws IOException {
        String standIns = Files.readString(Path.of("src/test/resources/first-cluster/stand-ins.sh"));
        return bed.host(host)
                .run("env", "--chdir=/tmp/work", "SHARED=" + bed.shared(), "bash", "-euc", standIns + commands);
    }

    private static String follow(TestBed bed, String host, String commands) throws IOException {
        if (commands.contains(DOCTOR)) {
            String report = awaitDoctor(bed, 0, "w1 at 10.", "w2 at 10.", "6 clocks", "on w1, w2, and writable");
            assertThat(report.lines()).allMatch(line -> line.startsWith("OK "));
            return report;
        }
        CommandResult result = run(bed, host, commands);
        assertThat(result.exitCode())
                .as("on %s:%n%s%n%s", host, commands, result.output())
                .isZero();
        for (String to : HOSTS) {
            Path outbox = bed.shared().resolve("outbox").resolve(to);
            if (Files.exists(outbox)) {
                bed.host(to).shell("cd " + outbox + " && find . -type f -exec cp -p {} /{} ';' && rm -r " + outbox);
            }
        }
        return result.output();
    }

    private static String awaitDoctor(TestBed bed, int exitCode, String... texts) {
        return awaitOutput(bed, DOCTOR, exitCode, texts);
    }

    private static String awaitOutput(TestBed bed, String command, int exitCode, String... texts) {
        StringBuilder output = new StringBuilder();
        await().atMost(Timeouts.MEDIUM).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            CommandResult result = run(bed, "admin", command);
            assertThat(result.output()).contains(texts);
            assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
            output.append(result.output());
        });
        System.out.println("$ " + command + "\n" + output);
        return output.toString();
    }

    private static void cutOffMasterIsNotCalledDown(TestBed bed) throws IOException {
        bed.cut("m3", List.of("m1", "m2"));
        String status = awaitOutput(
                bed,
                "jangada status --masters blue/user/olga",
                1,
                "m1 and m2 get no answer at m3:7102, although it is running and answers this client");
        assertThat(status).doesNotContain("masters replace");
        bed.heal();
    }

    private static void doctorNamesMistakes(TestBed bed) throws IOException {
        bed.blockPort("m2", "m3", 7101);
        bed.blockPort("w1", "w2", 7200);
        bed.host("w2").shell("umount /data");
        awaitDoctor(
                bed,
                1,
                "No connection from m2 to m3:7101 (Raft): the connection times out.",
                "w1 cannot reach w2 at " + bed.host("w2").address() + ":7200",
                "/data is not the same directory on all workers");

        bed.heal();
        bed.host("w2").shell("mount --bind " + bed.shared() + "/nfs /data && chown root /data");
        awaitDoctor(bed, 1, "The user of w1, w2 cannot write to /data.");

        bed.host("admin").shell("sed -i '/ m2[.]/d' /etc/hosts");
        awaitOutput(
                bed,
                "jangada security init red && jangada security issue user eve --ca red"
                        + " && jangada doctor --masters red/user/eve@m1:7102,m2:7102",
                1,
                "The name m2 does not resolve on this host.",
                "m1:7102 (API): one side does not accept the certificate of the other.");
    }
}
