package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.integration.jobs.IncidentJobs;
import dev.jangada.integration.support.Browser;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Reproduces six typical incidents, and checks that the console's first page explains each on a phone screen. All tests
 * share one cluster. Problems that stay visible for a while, such as a failed job, therefore come last.
 */
@Tag("processes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@LongForm
class IncidentsIT {
    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 2)
            .slots(2)
            .secured()
            .launchedWith(options -> options.withVariable("JANGADA_SANDBOX", "auto")
                    .withVariable("JANGADA_ALLOW_READ", System.getProperty("java.io.tmpdir")))
            .ownDisks();

    private static final StringBuilder SEEN = new StringBuilder();
    private static final OperatorSession OPERATOR = new OperatorSession(cluster);
    private static Browser browser;

    @BeforeAll
    static void startBrowser() {
        browser = new Browser();
    }

    @AfterAll
    static void stopBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    private static void wakeUp(String... firstPage) {
        browser.open(OPERATOR.link(cluster.leader()));
        browser.sees(".summary, .problem", firstPage);
    }

    /**
     * Checks that the command line, the health probes and the alerts agree. Probes not named in {@code ill} must be
     * healthy.
     */
    private static void allAgree(String incident, int exitCode, String sentence, String alert, Map<String, String> ill)
            throws IOException {
        assertThat(browser.clicks()).isLessThanOrEqualTo(3);
        browser.photograph("incident-" + incident, 360, "dark");
        assertThat(browser.errors()).isEmpty();
        ExternalCommand status =
                OperatorSession.soon().until(() -> OPERATOR.jangada("status"), ran -> ran.code() == exitCode);
        assertThat(status.out()).contains(sentence);
        SEEN.append("## %s, %d clicks%n%s%n$ jangada status: %d%n%s"
                .formatted(incident, browser.clicks(), browser.text(".summary"), status.code(), status.out()));
        for (String node : cluster.cluster().nodes()) {
            SEEN.append(node + ": "
                    + OperatorSession.soon()
                            .until(
                                    () -> OPERATOR.probes(node),
                                    said -> said.startsWith(ill.getOrDefault(node, "200 200")))
                    + "\n");
        }
        SEEN.append(OperatorSession.soon()
                        .pollInterval(Duration.ofSeconds(1))
                        .until(OPERATOR::alerts, firing -> firing.contains(alert))
                + "\n\n");
        Files.writeString(Path.of("target/nights.txt"), SEEN);
    }

    @Test
    @Order(1)
    void masterIsDown() throws IOException {
        OperatorSession.soon().untilAsserted(() -> assertThat(OPERATOR.alerts()).isEmpty());
        String victim = cluster.followers().get(0);
        cluster.kill(victim);
        // Its proxy still accepts connections, so the others have no evidence that it has stopped.
        String summary = "Master " + victim + " is unreachable";
        wakeUp(summary, "Losing one more master may stop the cluster.");
        browser.click("Details of " + victim);
        browser.sees("td", summary);
        allAgree("master-down", 1, summary, "JangadaMasterDown", Map.of(victim, "no answer"));
        cluster.start(victim);
        browser.sees("td", "is no longer unreachable");
    }

    @Test
    @Order(2)
    void diskIsFull() throws IOException {
        Tool.LOOP_DISKS.require();
        assumeTrue(
                cluster.disks().unavailableReason().isEmpty(),
                () -> cluster.disks().unavailableReason().orElseThrow());
        cluster.disks().of("w1").fill();
        wakeUp("The disk of worker w1 is full", "jangada workers drain w1");
        browser.click("Details of w1");
        browser.sees("td", "The disk of worker w1 is full");
        allAgree(
                "disk-full",
                1,
                "The disk of worker w1 is full",
                "JangadaWorkerDiskFull",
                Map.of("w1", "200 503 [-]disk: full"));
        browser.confirm("Drain");
        browser.sees("h1", "Worker w1 is drained");
        cluster.disks().restore();
        // It stays drained under another leader.
        assertThat(OPERATOR.jangada("masters", "transfer").code()).isZero();
        OperatorSession.soon()
                .until(() -> OPERATOR.json(cluster.leader(), "/v1/workers")
                        .at("/workers/0/attached")
                        .asBoolean());
        browser.confirm("Resume");
        browser.sees("h1", "Worker w1 is active");
    }

    @Test
    @Order(3)
    void jobWaitsForSlots() throws IOException {
        JobHandle hog = cluster.client().submit(IncidentJobs.holding(cluster, "backfill", 4));
        OperatorSession.soon().until(() -> hog.status().attempts().live() == 4);
        JobHandle late = cluster.client().submit(IncidentJobs.pause(cluster, "report", 1, 0));
        String why = "is waiting for a slot: all slots are busy: 4 of 4. Slots in use: " + hog.id() + " (backfill";
        wakeUp(why, "jangada jobs priority " + late.id() + " urgent");
        allAgree("job-waits", 0, why, "JangadaJobWaiting", Map.of());
        assertThat(OPERATOR.jangada("jobs", "explain", late.id()).out()).contains(why);
        assertThat(OPERATOR.jangada("top", "--once").out()).contains("backfill", "report", "2/2", "-03:00");
        IncidentJobs.release(cluster, "backfill");
        late.await();
    }

    @Test
    @Order(4)
    void oneKeyIsHot() throws IOException {
        JobStatus job = cluster.client()
                .run(Job.of(IncidentJobs.Visits.class)
                        .named("visits")
                        .reducers(4)
                        .withoutSpeculation()
                        .output(cluster.data().resolve("visits")));
        String key = "the key 'anonymous' alone has 18,000 values";
        wakeUp("had a hot key", key, "Filter the key out");
        browser.click(job.id());
        browser.seesFindings("of the records of 4 finished reduce tasks", key);
        allAgree("hot-key", 0, key, "JangadaHotKey", Map.of());
    }

    @Test
    @Order(5)
    void userCodeFailsOnOneRecord() throws IOException {
        JobHandle job = cluster.client().submit(IncidentJobs.prices(cluster, "sum"));
        wakeUp("prices.csv, byte offset 5", "NumberFormatException", "--skip-records");
        browser.click(job.id() + "/map/0/");
        browser.sees("pre", "reading n/a", "IncidentJobs.java");
        assertThat(browser.clicks()).isEqualTo(1);
        allAgree("bad-record", 0, "byte offset 5", "JangadaJobFailed", Map.of());
    }

    @Test
    @Order(6)
    void workerFlaps() throws IOException {
        for (int loss = 0; loss < 3; loss++) {
            cluster.kill("w2");
            OperatorSession.soon()
                    .until(() -> OPERATOR.json(cluster.leader(), "/v1/workers")
                            .at("/workers/1/state")
                            .asText()
                            .equals("SUSPECTED"));
            cluster.start("w2");
            cluster.awaitHealthy();
        }
        wakeUp("Worker w2 is flapping", "jangada workers drain w2");
        browser.click("Details of w2");
        browser.sees("td", "Worker w2 was lost: ", " in epoch ", "Worker w2 is flapping");
        allAgree("worker-flaps", 1, "Worker w2 is flapping", "JangadaWorkerFlapping", Map.of());
    }

    @Test
    @Order(7)
    void everyPageIsReadableAfterTheIncidents() throws IOException {
        String done = cluster.client()
                .run(IncidentJobs.pause(cluster, "index", 40, 60).label("team", "search"))
                .id();
        String live = cluster.client()
                .submit(IncidentJobs.holding(cluster, "crawl", 3).label("team", "ads"))
                .id();
        browser.open(OPERATOR.link(cluster.followers().get(0)));
        browser.sees("h2", "3 of 4 busy");
        browser.inspect("cluster");
        for (String page : List.of("jobs", "events", "workers", "masters", "usage?by=job&last=12h")) {
            browser.go(page);
            browser.inspect(page.split("\\?")[0]);
        }
        browser.go("jobs/" + done);
        browser.inspect("job");
        browser.go("jobs/" + live + "/logs");
        browser.sees("pre", "task 2 waits <b>here</b>");
        browser.inspect("logs");
        browser.go("events");
        browser.sees("h2", "Events, newest first");
        browser.go("usage?by=label");
        browser.sees("td", "team=search");
        browser.type("g", "j");
        browser.sees("td", "crawl", "index");
        browser.type("/");
        OperatorSession.soon()
                .until(() ->
                        browser.script("return document.activeElement.type").equals("search"));
        browser.type("team=search\n");
        OperatorSession.soon()
                .untilAsserted(
                        () -> assertThat(browser.text("td")).contains("index").doesNotContain("crawl"));
        assertThat(browser.script("return location.hash")).isEqualTo("#/jobs?search=team%3Dsearch");
        IncidentJobs.release(cluster, "crawl");
    }
}
