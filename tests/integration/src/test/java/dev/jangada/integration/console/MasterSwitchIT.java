package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.cli.cluster.ClusterLayout.MasterNode;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.integration.support.Browser;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.SharedBrowser;
import dev.jangada.master.FreePorts;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.security.Credentials;
import dev.jangada.security.LoginToken;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests a page that outlives its master, over HTTPS, and with the console of each master on a host of its own. */
@Tag("processes")
@LongForm
class MasterSwitchIT {
    private static final LocalCluster.Size SIZE = new LocalCluster.Size(3, 1, 1, "in-process");

    @RegisterExtension
    static final SharedBrowser BROWSER = new SharedBrowser();

    @TempDir
    Path directory;

    private Path home() {
        return directory.resolve("cluster");
    }

    /** Moves the consoles to 127.0.0.11, 127.0.0.12 and 127.0.0.13. */
    private ProcessCluster onSeparateHosts() throws IOException {
        Path file = home().resolve("cluster.json");
        for (MasterNode master : LocalCluster.openOrCreate(home(), SIZE, true, line -> {})
                .layout()
                .masters()) {
            String moved =
                    master.http().replace("127.0.0.1", "127.0.0.1" + master.id().substring(1));
            Files.writeString(file, Files.readString(file).replace('"' + master.http() + '"', '"' + moved + '"'));
        }
        return new ProcessCluster(home(), new ProcessCluster.Config(SIZE, false, options -> options), line -> {});
    }

    private Path issue(String holder) {
        return new CertificateAuthority(home().resolve("security"))
                .issue(holder, List.of(), Duration.ofDays(100), directory.resolve(holder));
    }

    private Process join(String successor, MasterNode member) throws IOException {
        String group = member.id() + "=" + member.raft() + "/" + member.api() + "/" + member.http() + "," + successor;
        ProcessBuilder command = new ProcessBuilder(
                ExternalCommand.PROJECT.resolve("bin/jangada").toString(), "master", "--join");
        command.command().addAll(List.of("--id", "m4", "--directory", "" + directory.resolve("m4"), "--group", group));
        command.command().addAll(List.of("--security", "" + issue("master/m4")));
        command.command()
                .addAll(List.of(
                        "--cluster-id",
                        LocalCluster.open(home(), line -> {}).layout().clusterId()));
        return command.redirectErrorStream(true)
                .redirectOutput(directory.resolve("m4.log").toFile())
                .start();
    }

    @Test
    void userStaysLoggedInAtTheNextMasterAndReplacesTheLostOne() throws Exception {
        try (ProcessCluster cluster = onSeparateHosts()) {
            cluster.secure();
            cluster.start();
            String token = LoginToken.of(Credentials.in(issue("user/ana/operate")));
            Browser browser = BROWSER.open(
                    "https://" + cluster.master("m3").http() + "/#login=" + token + "/masters?id=m3&last=1h");
            browser.sees("main", "This page comes from m3");

            cluster.kill("m3");
            browser.sees("main", "The page now uses https://127.0.0.1", "Master m3 is unreachable");
            assertThat(browser.script("return document.body.innerHTML")).doesNotContain(token);
            browser.clickOn("[role=status] a");

            browser.evaluates("location.hostname !== '127.0.0.13' && location.hash", "#/masters?id=m3&last=1h");
            browser.sees("#caller", "ana");
            replace(browser, cluster.master("m1"));
        }
    }

    private void replace(Browser browser, MasterNode member) throws Exception {
        String successor = FreePorts.find(3, directory).stream()
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining("/", "m4=", ""));
        Process joining = join(successor, member);
        try {
            OperatorSession.soon().until(() -> Files.exists(directory.resolve("m4/identity")));
            browser.record("h1, [role=status]");
            browser.clickOn("[name=successor]");
            browser.type(successor + "\n");
            browser.confirm("Replace");

            browser.evaluates("location.hash", "#/masters");
            browser.sees("td a", "m4");
            assertThat(browser.recorded()).doesNotContain("cannot be shown", "Failed");
            browser.go("masters?id=m3");
            browser.sees("h1", "m3 is not in the group");
        } finally {
            joining.destroy();
            joining.waitFor();
        }
    }

    @Test
    void pageOfARemovedMasterLeadsToOneThatRuns() throws Exception {
        try (ProcessCluster cluster = onSeparateHosts()) {
            cluster.secure();
            cluster.start();
            String token = LoginToken.of(Credentials.in(issue("user/ana/operate")));
            Browser browser = BROWSER.open("https://" + cluster.master("m3").http() + "/#login=" + token);
            cluster.kill("m3");
            browser.sees("main", "The page now uses");

            ExternalCommand.succeed(
                    ExternalCommand.PROJECT.resolve("bin/jangada").toString(),
                    "masters",
                    "remove",
                    "m3",
                    "--masters",
                    cluster.masterAddresses());

            browser.sees("main", "The masters do not accept this page");
            browser.clickOn("[role=status] a");
            browser.evaluates("location.hostname !== '127.0.0.13'", "true");
            browser.sees("#caller", "ana");
        }
    }
}
