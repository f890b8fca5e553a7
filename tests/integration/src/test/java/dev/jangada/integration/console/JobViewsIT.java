package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.api.JobDefinition;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.integration.jobs.IncidentJobs;
import dev.jangada.integration.jobs.SlowJobs;
import dev.jangada.integration.support.Browser;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.Grants;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.SharedBrowser;
import dev.jangada.protocol.v1.GrantFact;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the views of a job in a browser: its graph, steps, charts, flame graph, output and report. */
@Tag("processes")
class JobViewsIT {

    private static final int MAX_CLICKS = 3;

    /** A script that narrows the page, and reports whether the graph stayed in it until it was laid out again. */
    private static final String GRAPH_SURVIVES_RESIZE = """
        const size = () => document.querySelector('.picture svg')?.getAttribute('width');
        const before = size();
        const observer = new MutationObserver(() => {
          if (size() === before) return;
          observer.disconnect();
          document.body.style.width = '';
          arguments[0](Boolean(size()));
        });
        observer.observe(document.body, {subtree: true, childList: true, attributes: true});
        document.body.style.width = '400px';
        """;

    @TempDir
    static Path warehouse;

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 2)
            .slots(2)
            .inProcess()
            .secured()
            .launchedWith(options -> options.withVariable("JANGADA_WAREHOUSE", warehouse.toString()));

    private static final OperatorSession OPERATOR = new OperatorSession(cluster);

    @RegisterExtension
    static final SharedBrowser BROWSER = new SharedBrowser();

    private String gated = "";

    /** Lets the job of a failed test end. */
    @AfterEach
    void openGate() throws IOException {
        if (!gated.isEmpty()) {
            IncidentJobs.release(cluster, gated);
        }
    }

    private static Job job(Class<? extends JobDefinition> type, String name) {
        return Job.of(type).named(name).output(cluster.data().resolve(name));
    }

    private static Browser run(Job job) {
        String id = cluster.client().run(job).id();
        Browser browser = BROWSER.open(OPERATOR.link(cluster.leader()));
        browser.click(id);
        return browser;
    }

    @Test
    @LongForm
    void slowStepIsFoundAndTheReportShowsItWithoutACluster() throws IOException {
        gated = "orders";
        String id = cluster.client()
                .submit(job(SlowJobs.Orders.class, gated)
                        .reducers(2)
                        .withoutSpeculation()
                        .arg("gate", cluster.data().resolve("orders.gate").toString()))
                .id();
        Browser browser = BROWSER.open(OPERATOR.link(cluster.leader()));
        browser.click(id);
        browser.seesFindings("slowest step so far is", "mapGroups");
        browser.sees(".picture .slowest", "mapGroups");
        browser.clickOn(".picture .slowest");
        browser.sees("main", "Step 2: mapGroups", "askCreditService");
        assertThat(browser.clicks()).isLessThanOrEqualTo(MAX_CLICKS);
        IncidentJobs.release(cluster, gated);
        browser.sees("main", "succeeded in", "Reduce tasks: 2 of 2 finished", "median");
        browser.inspect("step");
        browser.click("Overview");
        browser.sees(".totals", "Time", "Waiting", "Input", "Output", "7 records", "Repeated work");
        assertThat(browser.script("return document.querySelector('canvas').getBoundingClientRect().bottom < 800"))
                .isEqualTo("true");
        assertThat(browser.later(GRAPH_SURVIVES_RESIZE)).isEqualTo("true");
        browser.click("Output");
        browser.sees("td", "region-6");
        browser.inspect("output");

        Path report = cluster.data().resolve("report.html");
        ExternalCommand written = OPERATOR.jangada("jobs", "report", id, "--output", report.toString());
        assertThat(written.code()).as(written.out()).isZero();
        browser.open(report.toUri().toString());
        browser.sees("main", "succeeded in", "2. mapGroups", "critical path");
        browser.inspect("report");
        browser.clickOn(".picture .slowest");
        browser.sees("main", "median", "askCreditService");
        assertThat(browser.script("return performance.getEntriesByType('resource').filter(each =>"
                        + " each.name.startsWith('http')).length"))
                .isEqualTo("0");
        assertThat(browser.errors()).isEmpty();
    }

    @Test
    void consoleCommandOpensAFailedJobLoggedIn() throws Exception {
        JobHandle job = cluster.client().submit(IncidentJobs.prices(cluster, "prices"));
        Path arguments = cluster.data().resolve("browser.arguments");
        Path launcher =
                Files.writeString(cluster.data().resolve("browser"), "#!/bin/sh\necho \"$@\" >'" + arguments + "'\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        ProcessBuilder command = OPERATOR.command("console", job.id());
        command.environment().put("BROWSER", launcher.toString());
        Process console = command.start();
        Path file;
        try {
            String link = console.inputReader(StandardCharsets.UTF_8).readLine();
            OperatorSession.soon().until(() -> Files.exists(arguments) && Files.size(arguments) > 0);
            String url = Files.readString(arguments).strip();
            file = Path.of(URI.create(url));
            assertThat(link).hasSizeLessThan(100);
            assertThat(url).doesNotContain(link.replaceAll(".*login=|/jobs.*", ""));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            assertThat(OPERATOR.send("GET", link.replaceAll("#.*", "v1/jobs")).statusCode())
                    .isEqualTo(401);

            Browser browser = BROWSER.open(url);
            browser.sees("#caller", "operate");
            browser.sees("#exception", "java.lang.NumberFormatException", "n/a");
            browser.sees("#source", "IncidentJobs.java:");
            browser.sees("#record", "prices.csv, byte offset 5");
            browser.sees("#trace", "at java.lang.Long.parseLong");
            browser.sees(".totals", "ran in vain");
        } finally {
            console.destroy();
            console.waitFor();
        }
        assertThat(file).doesNotExist();
    }

    @Test
    @LongForm
    void failedPythonJobShowsItsLineAndRecordButNotItsPlan() throws IOException {
        Path prices = Files.writeString(cluster.data().resolve("python.csv"), "1250\nn/a\n");
        Path script = Files.writeString(cluster.data().resolve("totals.py"), """
            from jangada import run

            def cents(line):
                return int(line)

            run(lambda job: job.read_text().map(cents).write_text())
            """);
        ProcessBuilder command = OPERATOR.command();
        command.command(
                Tool.PYTHON_NEWEST.require().toString(),
                script.toString(),
                prices.toString(),
                "--output",
                cluster.data().resolve("totals").toString());
        command.environment()
                .put(
                        "PYTHONPATH",
                        ExternalCommand.PROJECT
                                .resolve("plugins/scripts/python")
                                .toString());
        ExternalCommand failed = ExternalCommand.run(command);
        assertThat(failed.out()).contains("ValueError");

        Browser browser = BROWSER.open(OPERATOR.link(cluster.leader()));
        browser.go("jobs?search=totals");
        browser.clickOn("td a");
        browser.sees("#exception", "ValueError: invalid literal");
        browser.sees("#source", "totals.py:4", "return int(line)");
        browser.sees("#error", "'n/a'");
        browser.sees("#trace", "Traceback (most recent call last)");
        browser.inspect("failed");
        browser.click("Details");
        browser.sees("dd", "(script)");
        assertThat(browser.text("main")).doesNotContain("script.plan");
    }

    @Test
    @LongForm
    void hotKeyIsFound() throws IOException {
        Browser browser = run(job(IncidentJobs.Visits.class, "visits").reducers(4));
        browser.seesFindings("anonymous");
        browser.clickOn(".picture a");
        browser.sees("td", "'anonymous' with 18,000 values");
        assertThat(browser.clicks()).isLessThanOrEqualTo(MAX_CLICKS);
        browser.inspect("hot-key");
    }

    @Test
    @LongForm
    void slowFunctionIsFoundWithFlightRecorder() throws IOException {
        Browser browser = run(job(SlowJobs.Names.class, "names").profile());
        browser.click("Flame graph");
        browser.sees("tbody tr:first-child code", "Names.normalize");
        browser.sees(".flames .own", "Names.normalize");
        browser.sees("main", "Java Flight Recorder sampled");
        assertThat(browser.clicks()).isLessThanOrEqualTo(MAX_CLICKS);
        browser.inspect("flame-graph");
        String id = browser.script("return location.hash.split('/')[2]");
        assertThat(OPERATOR.jangada("jobs", "profile", id).out()).contains("Names.normalize");
        browser.click("Output");
        browser.sees("td", "Customer <b>10");
    }

    @Test
    @LongForm
    void workerWithASlowDiskIsFound() throws Exception {
        IncidentJobs.release(cluster, "warm");
        cluster.client().run(IncidentJobs.holding(cluster, "warm", 8));
        long pid = cluster.cluster().pid("w2").orElseThrow();
        Process strace = new ProcessBuilder(
                        Tool.STRACE.require().toString(),
                        "-f",
                        "-qq",
                        "-o",
                        "/dev/null",
                        "-e",
                        "trace=pwrite64",
                        "-e",
                        "inject=pwrite64:delay_exit=1000000",
                        "-p",
                        "" + pid)
                .inheritIO()
                .start();
        try {
            OperatorSession.soon()
                    .until(() -> Files.readString(Path.of("/proc/" + pid + "/status"))
                            .contains("TracerPid:\t" + strace.pid()));
            IncidentJobs.release(cluster, "writes");
            Browser browser = run(IncidentJobs.holding(cluster, "writes", 12));
            browser.seesFindings("Worker w2 took", "Its disk is slow");
            assertThat(browser.clicks()).isLessThanOrEqualTo(MAX_CLICKS);
            browser.inspect("slow-disk");
        } finally {
            strace.destroy();
            strace.waitFor();
        }
    }

    @Test
    @LongForm
    void loopOf200IterationsKeepsItsStepsAndChartsOverAFailover() throws IOException {
        gated = "countdown";
        String id = cluster.client()
                .submit(job(SlowJobs.Countdown.class, "countdown")
                        .reducers(2)
                        .withoutSpeculation()
                        .arg("iterations", "200")
                        .arg("gateIteration", "100")
                        .arg("gate", cluster.data().resolve("countdown.gate").toString()))
                .id();
        String leader = cluster.leader();
        Browser browser = BROWSER.open(OPERATOR.link(leader));
        browser.click(id);
        browser.sees("#progress", "iteration 100 of 200", "left");
        browser.sees("main", "Time per iteration", "Counter positive");
        browser.inspect("loop");
        JsonNode before = OPERATOR.json(leader, "/v1/jobs/" + id + "/steps/40").path("details");
        assertThat(before.path("stages")).isNotEmpty();
        long killed = System.currentTimeMillis();
        cluster.kill(leader);

        browser.sees("main", "The page now uses", "Time per iteration");
        browser.seesFindings("Leader changed from " + leader);
        browser.click("Threads");
        browser.sees("mark", "SlowJobs");
        browser.photograph("threads", 1280, "light");
        assertThat(OPERATOR.jangada("jobs", "threads", id).out()).contains("SlowJobs");
        browser.click("Overview");
        IncidentJobs.release(cluster, "countdown");
        cluster.client().job(id).await(); // On a busy machine, 100 iterations take longer than the browser waits.
        browser.sees("h1", "succeeded in");
        browser.sees(".picture", "200 iterations");
        assertThat(browser.errors()).allMatch(error -> error.contains("net::ERR_") || error.contains("503"));

        String next = cluster.leader();
        assertThat(OPERATOR.json(next, "/v1/jobs/" + id + "/steps/40").path("details"))
                .isEqualTo(before);
        assertThat(OPERATOR.json(next, "/v1/jobs/" + id + "/steps")
                        .path("steps")
                        .findValues("iteration"))
                .extracting(JsonNode::asInt)
                .contains(1, 99, 100, 200);
        JsonNode history = OPERATOR.json(next, "/v1/history?fromMillis=" + (killed - 20_000) + "&toMillis=" + killed);
        assertThat(history.at("/series/0/values")
                        .valueStream()
                        .mapToDouble(JsonNode::asDouble)
                        .max()
                        .orElse(-1))
                .isNotNegative();
        browser.open(OPERATOR.link(next));
        browser.sees("main", next + " became the leader");
        browser.inspect("cluster-after-failover");
        browser.click(id);
        browser.inspect("loop-after-failover");
        browser.clickOn(".picture .slowest");
        browser.sees("main", "200 iterations", "median");
    }

    @Test
    @LongForm
    void buttonsAndPreviewsFollowTheRoleAndTheOwner() throws IOException {
        gated = "owned";
        Path ana = OPERATOR.person("ana/submit");
        new Grants(cluster.masterAddresses()).give("ana", GrantFact.Right.ALL, "");
        String id;
        try (Jangada client = Jangada.connect(
                ana + "@" + cluster.cluster().master(cluster.leader()).api())) {
            id = client.submit(IncidentJobs.holding(cluster, "owned", 2)).id();
        }
        Browser browser = BROWSER.open(link(OPERATOR.person("bob/submit"), id));
        browser.sees("#caller", "bob");
        browser.sees("h1", id);
        assertThat(browser.text("button, .tabs a")).doesNotContain("Pause", "Cancel", "Threads");

        browser.open(link(ana, id));
        browser.sees("#caller", "ana");
        browser.confirm("Pause");
        browser.sees("h1", "paused");
        browser.confirm("Resume");
        IncidentJobs.release(cluster, "owned");
        browser.sees("h1", "succeeded in");
        browser.click("Output");
        browser.sees("td", "81");
        browser.confirm("Run again");
        OperatorSession.soon().until(() -> !browser.text("h1").contains(id + " "));
        browser.sees("h1", "(owned, user ana)", "succeeded in");
        String unconfirmed = OperatorSession.JSON
                .readTree(OPERATOR.send(
                                "POST",
                                OPERATOR.url(cluster.leader()) + "/v1/jobs/" + id + "/rerun",
                                "X-Jangada-Request",
                                "test")
                        .body())
                .path("job")
                .asText();
        browser.go("jobs/" + unconfirmed);
        browser.sees("h1", "failed");
        browser.sees(".failure", "--overwrite");

        browser.open(link(OPERATOR.person("eve/view"), id));
        browser.sees("#caller", "eve");
        assertThat(browser.text("button, .tabs a")).doesNotContain("Output", "Flame graph", "Run again");
        for (String other : List.of("dan/submit", "fay/view")) {
            browser.open(link(OPERATOR.person(other), id));
            for (String view : List.of("output", "profile", "threads")) {
                assertThat(status(browser, "jobs/" + id + "/" + view))
                        .as(other + " " + view)
                        .isEqualTo("403");
            }
        }
    }

    private static String status(Browser browser, String path) {
        return browser.later("fetch('/v1/" + path
                + "', {headers: {Authorization: 'Bearer ' + localStorage.login}}).then(answer =>"
                + " arguments[0](answer.status))");
    }

    @Test
    @LongForm
    void dataPageListsDataSetsAndPreviewsThemForTheirOwner() throws IOException {
        Path words = Files.writeString(cluster.data().resolve("words.txt"), "sail raft sail\n");
        String id = cluster.client()
                .run(Job.builtIn("wordcount").input(words).output("data:counts"))
                .id();
        Browser browser = BROWSER.open(OPERATOR.link(cluster.leader()));
        browser.click("Data");
        browser.click("counts");
        browser.sees("main", "key text, value long", "sail", "raft");
        browser.inspect("data");

        browser.open(link(OPERATOR.person("gil/submit"), id));
        browser.click("Data");
        browser.sees("main", "counts", "Only its owner, operators and users with a grant may preview");
        assertThat(status(browser, "data/counts")).isEqualTo("403");
    }

    private static String link(Path profile, String job) {
        return OPERATOR.link(cluster.leader(), profile) + "/jobs/" + job;
    }

    @Test
    @LongForm
    void localRunServesTheConsoleAndWritesAReport() throws Exception {
        Path printed = cluster.data().resolve("local.log");
        Path report = cluster.data().resolve("local.html");
        ProcessBuilder command = OPERATOR.command(
                "run",
                "pause",
                "--arg",
                "tasks=1",
                "--arg",
                "millis=10000",
                "--output",
                cluster.data().resolve("local").toString(),
                "--console",
                "--report",
                report.toString());
        command.environment().remove("JANGADA_MASTERS");
        Process run = command.redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        try {
            OperatorSession.soon().until(() -> Files.readString(printed).contains("/jobs/job-1"));
            Browser browser = BROWSER.open(Pattern.compile("http://\\S+")
                    .matcher(Files.readString(printed))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group());
            browser.sees("main", "job-1", "Graph");
            assertThat(run.waitFor()).as(Files.readString(printed)).isZero();
            browser.open(report.toUri().toString());
            browser.sees("h1", "succeeded in");
            assertThat(browser.errors()).isEmpty();
        } finally {
            run.destroy();
        }
    }
}
