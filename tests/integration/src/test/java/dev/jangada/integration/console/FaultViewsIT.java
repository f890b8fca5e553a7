package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.JobHandle;
import dev.jangada.client.WorkerStatus;
import dev.jangada.integration.jobs.IncidentJobs;
import dev.jangada.integration.support.Browser;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.ReverseProxy;
import dev.jangada.integration.support.SharedBrowser;
import dev.jangada.master.FreePorts;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what the console shows while a fault lasts. */
@Tag("processes")
@LongForm
class FaultViewsIT {
    @RegisterExtension
    static final JangadaCluster cluster =
            JangadaCluster.of(3, 2).slots(2).inProcess().secured();

    private static final OperatorSession OPERATOR = new OperatorSession(cluster);

    @RegisterExtension
    static final SharedBrowser BROWSER = new SharedBrowser();

    @Test
    void deadWorkerIsLostOnEveryPageAndItsOutputsAreAtRisk() throws IOException {
        JobHandle job = cluster.client()
                .submit(IncidentJobs.holding(cluster, "risky", 40).arg("free", "12"));
        OperatorSession.soon().until(() -> job.status().stages().stream().anyMatch(stage -> stage.committed() == 12));
        WorkerStatus victim = cluster.client().workers().stream()
                .max(Comparator.comparingInt(WorkerStatus::outputs))
                .orElseThrow();
        String atRisk = victim.outputs() + " finished outputs";
        try {
            Browser browser = BROWSER.open(OPERATOR.link(cluster.leader()));
            cluster.kill(victim.id());

            browser.sees("h1", "Worker " + victim.id() + " is lost");
            browser.sees("td .tone", "active");
            assertThat(browser.text("main")).doesNotContainIgnoringCase("suspected");
            assertThat(browser.text("h1")).contains(atRisk + " at risk");
            browser.sees(".chart", "finished", "failed", "lost with a worker");
            OperatorSession.soon()
                    .untilAsserted(() -> assertThat(browser.text(".legend"))
                            .containsPattern("finished 0/s \\([\\d.]+/s\\)")
                            .containsPattern("lost with a worker 0/s \\([\\d.]+/s\\)")
                            .contains("outputs at risk " + victim.outputs()));
            browser.inspect("cluster-with-lost-worker");
            browser.go("workers");
            assertThat(browser.text("main")).contains("Lost since").doesNotContainIgnoringCase("suspected");
            browser.go("jobs/" + job.id());
            browser.sees("#progress", victim.outputs() + " outputs at risk");
            browser.seesFindings(atRisk + " are at risk");
            browser.inspect("job-with-lost-worker");
            assertThat(OPERATOR.jangada("workers", "list").out()).containsPattern(victim.id() + " +1 +LOST");
            assertThat(OPERATOR.jangada("jobs", "status", job.id()).out()).contains("AT RISK");
        } finally {
            IncidentJobs.release(cluster, "risky");
            cluster.start(victim.id());
            job.await();
        }
    }

    @Test
    void pageOfAStoppedMasterWarnsBeforeItSwitches() {
        String stopped = cluster.followers().getFirst();
        Browser browser = BROWSER.open(OPERATOR.link(stopped));
        browser.sees("h1", "The cluster is healthy");
        browser.record(".summary");

        cluster.pause(stopped);

        browser.sees("main", "The page now uses", "Master " + stopped + " is unreachable");
        assertThat(browser.recorded())
                .containsSubsequence("is overdue. The data shown is from", "The page now uses")
                .contains("Last known: The cluster is healthy")
                .doesNotContain("No master is responding");
    }

    @Test
    void actionsAndTheirErrorsFollowTheLeaderAndTheAgeSurvivesTheLastMaster() throws IOException {
        String last = cluster.leader();
        List<String> others = cluster.followers();
        Browser browser = BROWSER.open(OPERATOR.link(last) + "/workers");
        browser.script("""
            const send = fetch;
            window.fetch = (url, options) => options.method ? Promise.reject(new TypeError()) : send(url, options);
            """);
        browser.confirm("Drain");
        browser.sees("td", "Failed: ", "may have taken effect");

        others.forEach(cluster::kill);
        browser.sees("main", "No leader is responding");
        browser.evaluates("document.querySelectorAll('td button:disabled').length", "2");
        browser.photograph("workers-without-leader", 1280, "dark");
        others.forEach(cluster::start);
        browser.missesAll("main", "No leader is responding", "Failed: ");
        browser.evaluates("document.querySelectorAll('td button:enabled').length", "2");

        others.forEach(cluster::kill);
        browser.sees("main", "No leader is responding. This is the local state of " + last);
        cluster.kill(last);
        browser.sees("main", "No master is responding; retrying. This is the local state of " + last, "last change");
    }

    @Test
    void revokedUserIsToldSoByAMasterAndByTheCommand() throws Exception {
        Path profile = OPERATOR.person("rui/view");
        ProcessBuilder command = OPERATOR.command("console");
        command.environment().put("BROWSER", "true");
        command.environment()
                .put(
                        "JANGADA_MASTERS",
                        profile + "@"
                                + cluster.cluster().master(cluster.leader()).api());
        Process console = command.start();
        try {
            assertRevocationIsShown(console.inputReader(StandardCharsets.UTF_8).readLine(), "rui");
        } finally {
            console.destroy();
            console.waitFor();
        }
        assertRevocationIsShown(OPERATOR.link(cluster.leader(), OPERATOR.person("ivo/view")), "ivo");
    }

    private static void assertRevocationIsShown(String link, String user) {
        Browser browser = BROWSER.open(link);
        browser.sees("#caller", user);
        browser.record(".summary");

        assertThat(OPERATOR.jangada("security", "revoke", "user", user).code()).isZero();

        browser.sees("h1", user + " is revoked");
        assertThat(browser.recorded()).doesNotContain("No master is responding", "stopped responding");
    }

    @Test
    void linkThroughAProxyLogsInAndActsAndThePageBlamesNoMasterForItsEnd() throws Exception {
        int port = FreePorts.find(1, cluster.data()).getFirst();
        Process service = OPERATOR.command(
                        "console", "--http-address", "127.0.0.1:" + port, "--host-names", "console.localhost")
                .start();
        String job = cluster.client()
                .submit(IncidentJobs.holding(cluster, "proxied", 1))
                .id();
        try (ReverseProxy proxy = new ReverseProxy(port)) {
            String link = service.inputReader(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("Open "))
                    .findFirst()
                    .orElseThrow()
                    .replace("Open http://127.0.0.1:" + port, "http://console.localhost:" + proxy.port());
            Browser browser = BROWSER.open(link + "/jobs/" + job);
            browser.confirm("Cancel");
            browser.sees("h1", "was cancelled");

            service.destroy();

            browser.sees("main", "The server of this page, console.localhost:" + proxy.port() + ", is not responding");
        } finally {
            service.destroy();
            service.waitFor();
            IncidentJobs.release(cluster, "proxied");
        }
    }

    @Test
    void chartOfSlotsAgreesWithTheFiguresWhileAWorkerDrains() throws IOException {
        JobHandle job = cluster.client().submit(IncidentJobs.holding(cluster, "drained", 4));
        Browser browser = BROWSER.open(OPERATOR.link(cluster.leader()));
        try {
            browser.sees("main", "Slots: 4 of 4 busy", "busy 4", "all 4");
            browser.go("workers?id=w1");
            browser.confirm("Drain");
            browser.sees("td", "draining");
            browser.go("");
            browser.sees("main", "Slots: 2 of 2 busy", "busy 2 (", "all 2 (4)");
        } finally {
            IncidentJobs.release(cluster, "drained");
            job.await();
            assertThat(OPERATOR.jangada("workers", "resume", "w1").code()).isZero();
        }
    }

    @Test
    void drainAndTransferAreCalmEvents() throws IOException {
        String leader = cluster.leader();
        String base = OPERATOR.url(leader) + "/v1/";
        Browser browser = BROWSER.open(OPERATOR.link(leader) + "/events");
        String user = OPERATOR.json(leader, "/v1/caller").path("name").asText();
        OPERATOR.send("POST", base + "workers/w2/drain", "X-Jangada-Request", "test");
        try {
            browser.sees("tr", "worker draining", "w2 is draining at the request of " + user, "worker drained");
        } finally {
            OPERATOR.send("POST", base + "workers/w2/resume", "X-Jangada-Request", "test");
        }

        OPERATOR.send(
                "POST", base + "masters/" + cluster.followers().getFirst() + "/lead", "X-Jangada-Request", "test");
        browser.sees("tr", "was asked by " + user + " to transfer leadership");
    }

    @Test
    void outageAppearsWithItsMastersWhenTheyAreBack() throws IOException {
        String survivor = cluster.followers().getFirst();
        List<String> victims =
                cluster.masters().stream().filter(id -> !id.equals(survivor)).toList();
        victims.forEach(cluster::kill);
        try {
            OperatorSession.soon()
                    .until(() -> OPERATOR.json(survivor, "/v1/status").findValues("leaderSilentMillis").stream()
                            .anyMatch(millis -> millis.asLong() > 5_000));
        } finally {
            victims.forEach(cluster::start);
        }
        cluster.awaitHealthy();

        Browser browser = BROWSER.open(OPERATOR.link(survivor) + "/events");
        browser.sees("h1", "no leader");
        browser.sees("tr:has(.DOWN)", "The cluster had no leader for", victims.getFirst(), victims.getLast());
        browser.inspect("events-after-outage");
    }
}
