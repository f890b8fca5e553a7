package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.integration.jobs.IncidentJobs;
import dev.jangada.integration.support.Browser;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.SharedBrowser;
import dev.jangada.integration.support.TraceCollector;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the console's pages, HTTP API, event stream, metrics and traces while masters are killed. */
@Tag("processes")
class ConsoleIT {
    private static final TraceCollector COLLECTOR = new TraceCollector();

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 2)
            .slots(2)
            .inProcess()
            .secured()
            .launchedWith(options -> options.withVariable("JANGADA_OTLP_ENDPOINT", COLLECTOR.url())
                    .withVariable("JANGADA_JSON_LOGS", "true"));

    private static final OperatorSession OPERATOR = new OperatorSession(cluster);

    @RegisterExtension
    static final SharedBrowser BROWSER = new SharedBrowser();

    @AfterAll
    static void stop() {
        COLLECTOR.close();
    }

    @Test
    void pageOfTheKilledLeaderWatchesItsJobToTheEndAndKeepsTheSelection() throws IOException {
        JobHandle job = cluster.client().submit(IncidentJobs.holding(cluster, "watched", 6));
        String leader = cluster.leader();
        Browser browser = BROWSER.open(OPERATOR.link(leader));
        browser.click(job.id());
        browser.click("Tasks");
        browser.sees("#attempts", "map/3/0");
        browser.click("Overview");
        browser.sees("td", "IncidentJobs");
        String selected = browser.script(
                "getSelection().selectAllChildren(document.querySelector('td .line')); return String(getSelection())");
        assertThat(selected).contains("IncidentJobs");
        assertThat(browser.errors()).isEmpty();

        cluster.kill(leader);
        browser.sees("main", "The page now uses");
        browser.seesFindings("Leader changed from " + leader, "no finished task ran again");
        IncidentJobs.release(cluster, "watched");
        browser.sees("h1", "succeeded in");
        browser.sees(".totals", "40,000 records");

        assertThat(browser.script("return String(getSelection())")).isEqualTo(selected);
        browser.photograph("failover", 1280, "light");
        browser.click("Tasks");
        browser.click("map/5/0");
        browser.sees("pre", "task 5 goes on");
        browser.click("Events");
        browser.sees("td", "after the last sign of " + leader, "No handover was recorded");
        assertThat(browser.errors()).allMatch(error -> error.contains("net::ERR_") || error.contains("503"));
        browser.open(OPERATOR.link(cluster.leader()));
    }

    @Test
    @LongForm
    void buttonsCancelAJobAndHandLeadershipOver() {
        JobHandle job = cluster.client().submit(IncidentJobs.holding(cluster, "unwanted", 1));
        String next = cluster.followers().get(0);
        Browser browser = BROWSER.open(OPERATOR.link(next));
        browser.go("jobs/" + job.id());
        browser.confirm("Cancel");
        browser.sees("h1", "was cancelled", "in the console");
        browser.go("masters?id=" + next);
        browser.confirm("Make leader");
        browser.sees("td", "Leadership was handed over");
    }

    /** Checks that the page keeps few rows in the DOM. The time is checked only with {@code -Dconsole.timed=true}. */
    @Test
    @LongForm
    void hundredThousandAttemptsScrollWithFewRowsInThePage() throws IOException {
        String job =
                cluster.client().run(Job.builtIn("noop").arg("tasks", "100000")).id();
        Browser browser = BROWSER.open(OPERATOR.link(cluster.leader()));
        browser.script(
                "window.longest = 0; new PerformanceObserver(tasks => tasks.getEntries().forEach(task => longest ="
                        + " Math.max(longest, task.duration))).observe({type: 'longtask'})");
        browser.go("jobs/" + job);
        browser.click("Tasks");
        browser.sees("h2", "Attempts: 100,0");
        String loading = browser.later("setTimeout(() => { arguments[0](longest); longest = 0; }, 500)");
        String scrolling = browser.later("""
        const list = document.querySelector('#attempts');
        list.scrollIntoView();
        let frame = 0;
        const next = () => {
          list.scrollTop = list.scrollHeight * ++frame / 200;
          frame <= 200 ? requestAnimationFrame(next) : setTimeout(() => arguments[0](longest), 200);
        };
        next();
        """);
        System.out.println(
                "longest task of the browser in ms (0: none over 50): loading " + loading + ", scrolling " + scrolling);
        browser.sees("#attempts", "map/99999/");
        assertThat(Integer.parseInt(browser.script("return document.querySelectorAll('*').length")))
                .isLessThan(2_000);
        if (Boolean.getBoolean("console.timed")) {
            assertThat(Double.parseDouble(scrolling)).isLessThanOrEqualTo(100);
        }
        browser.photograph("attempts", 1280, "light");
        assertThat(browser.errors()).isEmpty();
    }

    @Test
    @LongForm
    void streamLogsAndTraceGoOnOverAFailover() throws Exception {
        String job = cluster.client()
                .submit(IncidentJobs.holding(cluster, "followed", 1))
                .id();
        Path printed = cluster.data().resolve("printed");
        Process logs = OPERATOR.command("jobs", "logs", job, "-f")
                .redirectOutput(printed.toFile())
                .start();
        OperatorSession.soon().until(() -> Files.readString(printed).contains("task 0 waits"));
        String leader = cluster.leader();
        List<Long> events = stream(leader, 0, job + " (followed");
        cluster.kill(leader);
        IncidentJobs.release(cluster, "followed");
        events.addAll(stream(cluster.leader(), events.size(), "\"JOB_SUCCEEDED\",\"subject\":\"job/" + job + "\""));

        assertThat(events)
                .isEqualTo(LongStream.rangeClosed(1, events.size()).boxed().toList());
        assertThat(logs.waitFor()).isZero();
        assertThat(Files.readString(printed)).containsOnlyOnce("task 0 waits").containsOnlyOnce("task 0 goes on");
        assertThat(OPERATOR.jangada("events", "--since", "1h", "--subject", job)
                        .out()
                        .lines())
                .hasSizeGreaterThanOrEqualTo(2)
                .allMatch(line -> line.contains("-03:00") && line.contains(job));
        String trace = OPERATOR.json(cluster.leader(), "/v1/jobs/" + job)
                .at("/job/traceId")
                .asText();
        OperatorSession.soon()
                .untilAsserted(
                        () -> assertThat(COLLECTOR.beneath(trace, "followed")).contains("map", "reduce", "publish"));
        List<String> lines = new ArrayList<>();
        for (String node : cluster.cluster().nodes()) {
            cluster.log(node)
                    .lines()
                    .filter(line -> line.contains("job=" + job + " ") && !line.contains("Audit"))
                    .forEach(lines::add);
        }
        assertThat(lines)
                .hasSizeGreaterThan(3)
                .allSatisfy(line -> assertThat(OperatorSession.JSON
                                .readTree(line)
                                .path("trace_id")
                                .asText())
                        .isEqualTo(trace));
    }

    /** Returns the sequence numbers of the events after {@code last}, up to the event that contains {@code end}. */
    private static List<Long> stream(String master, long last, String end) throws IOException {
        List<Long> sequences = new ArrayList<>();
        try (Stream<String> lines = OPERATOR.send(
                        HttpRequest.newBuilder(URI.create(OPERATOR.url(master) + "/v1/stream"))
                                .header("Last-Event-ID", "" + last),
                        HttpResponse.BodyHandlers.ofLines())
                .body()) {
            Iterator<String> events =
                    lines.filter(line -> line.startsWith("data: {\"sequence\"")).iterator();
            for (String event = ""; !event.contains(end); ) {
                event = events.next().substring("data: ".length());
                sequences.add(
                        OperatorSession.JSON.readTree(event).path("sequence").asLong());
            }
        }
        return sequences;
    }

    @Test
    @LongForm
    void lastMasterAnswersWithTheAgeOfItsState() throws IOException {
        String job = cluster.client()
                .run(IncidentJobs.pause(cluster, "before", 1, 0))
                .id();
        String last = cluster.leader();
        cluster.followers().forEach(cluster::kill);
        OperatorSession.soon()
                .untilAsserted(() -> assertThat(OPERATOR.probes(last)).startsWith("200 503 [-]leader"));
        for (String path :
                List.of("status", "events", "usage", "workers", "jobs/" + job + "/attempts", "jobs/" + job + "/logs")) {
            JsonNode header = OPERATOR.json(last, "/v1/" + path).path("header");
            assertThat(header.path("stale").asBoolean()).as(path).isTrue();
            assertThat(header.path("asOfMillis").asLong()).isPositive();
        }
        ExternalCommand status = OPERATOR.jangada("status");
        assertThat(status.code()).isEqualTo(2);
        assertThat(status.out()).contains("DOWN: Master " + last + " has no leader", "may be stale");
        assertThat(OPERATOR.alerts()).contains("JangadaNoLeader");
        Browser browser = BROWSER.open(OPERATOR.link(last));
        browser.sees("main", last + " has no leader", "may be stale");
        browser.photograph("no-leader", 360, "light");
    }

    /** {@code -Dgolden.update=true} regenerates docs/reference/openapi.json. */
    @Test
    void everyRouteAnswersAsItsDescriptionSays() throws IOException {
        String base = OPERATOR.url(cluster.followers().get(0));
        String text = OPERATOR.send("GET", base + "/v1/openapi.json").body();
        Path committed = ExternalCommand.PROJECT.resolve("docs/reference/openapi.json");
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(committed, text);
        }
        assertThat(committed).hasContent(text);
        String job = cluster.client()
                .submit(IncidentJobs.holding(cluster, "described", 1).label("a", "b"))
                .id();
        OperatorSession.soon()
                .until(() -> OPERATOR.send("GET", base + "/v1/jobs/" + job + "/logs")
                        .body()
                        .contains("waits"));
        JsonNode api = OperatorSession.JSON.readTree(text);
        api.at("/components/schemas").forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
        ((ObjectNode) api.path("paths")).remove("/v1/stream");
        for (var path : api.path("paths").properties()) {
            for (var verb : path.getValue().properties()) {
                String url = base
                        + path.getKey()
                                .replace("{job}", job)
                                .replace("{step}", "1")
                                .replace("{name}", "none")
                                .replace("{worker}", "w1")
                                .replace("{to}", cluster.leader());
                String method = verb.getKey().toUpperCase(Locale.ROOT);
                String query = method.equals("POST") && url.endsWith("masters")
                        ? "?remove=m9"
                        : url.endsWith("priority") ? "?priority=HIGH" : "";
                HttpResponse<String> answer = OPERATOR.send(method, url + query, "X-Jangada-Request", "test");
                // These depend on the state of the job or on a warehouse. JobViewsIT uses them.
                boolean mayRefuse = url.matches(".*/(threads|output|pause|priority|resume|rerun|data/none)");
                assertFits(
                        api,
                        verb.getValue(),
                        answer,
                        mayRefuse && answer.statusCode() < 500 ? answer.statusCode() : 200);
                assertFits(
                        api,
                        verb.getValue(),
                        OPERATOR.send(method, url + "?nonsense=1", "X-Jangada-Request", "test"),
                        400);
            }
        }
        IncidentJobs.release(cluster, "described"); // The route "rerun" has submitted it again.
        JsonNode any = api.at("/paths/~1v1~1jobs/get");
        assertFits(api, any, OPERATOR.send("GET", base + "/v1/jobs/job-999"), 404);
        assertFits(api, any, OPERATOR.send("GET", base + "/v1/jobs?state=lost"), 400);
        assertFits(api, any, OPERATOR.send("GET", base + "/%2e%2e/logback.xml"), 400);
        assertFits(api, any, OPERATOR.send("GET", base + "/v1/workers/w1/drain"), 405);
        assertFits(api, any, OPERATOR.send("POST", base + "/v1/workers/w1/drain"), 403);
        assertFits(api, any, OPERATOR.send("GET", base + "/v1/jobs", "Origin", "http://evil.example"), 403);
        OperatorSession.soon()
                .until(() -> OPERATOR.send("GET", base + "/v1/events?kind=call_refused")
                        .body()
                        .contains("there is no such state"));
    }

    private static void assertFits(JsonNode api, JsonNode operation, HttpResponse<String> answer, int status)
            throws IOException {
        assertThat(answer.statusCode()).as(answer + answer.body()).isEqualTo(status);
        ObjectNode schema = operation
                .at("/responses/" + (status == 200 ? "200" : "default") + "/content/application~1json/schema")
                .deepCopy();
        schema.set("components", api.path("components"));
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(schema.toString())
                        .validate(answer.body(), InputFormat.JSON))
                .as(answer.toString())
                .isEmpty();
    }

    @Test
    void metricsKeepTheConventionsAndAreThoseThatRulesAndDashboardName() throws IOException {
        String promtool = Tool.PROMTOOL.require().toString();
        String url = OPERATOR.url(cluster.leader());
        OPERATOR.send("GET", url + "/v1/usage?by=mood");
        cluster.client().submit(IncidentJobs.prices(cluster, "measured"));
        String rules = Files.readString(OperatorSession.MONITORING.resolve("alerts.yml"));
        List<String> named = Pattern.compile("jangada_\\w+")
                .matcher(rules + Files.readString(OperatorSession.MONITORING.resolve("dashboard.json")))
                .results()
                .map(MatchResult::group)
                .toList();
        OperatorSession.soon()
                .untilAsserted(() -> assertThat(OPERATOR.send("GET", url + "/metrics")
                                .body()
                                .lines()
                                .map(line -> line.split("[{ ]")[0]))
                        .containsAll(named));
        Path scrape = Files.writeString(
                cluster.data().resolve("scrape"),
                OPERATOR.send("GET", url + "/metrics").body());
        assertThat(ExternalCommand.run(new ProcessBuilder(promtool, "check", "metrics").redirectInput(scrape.toFile())))
                .isEqualTo(new ExternalCommand(0, ""));

        Path tests = OperatorSession.MONITORING.resolve("alerts.test.yml");
        assertThat(Files.readString(tests))
                .contains(Pattern.compile("alert: (\\w+)")
                        .matcher(rules)
                        .results()
                        .map(rule -> "alertname=\"" + rule.group(1) + "\"")
                        .toList());
        ExternalCommand.succeed(promtool, "test", "rules", tests.toString());
        ExternalCommand.succeed(
                promtool,
                "check",
                "config",
                "--syntax-only",
                OperatorSession.MONITORING.resolve("prometheus.yml").toString());
    }

    @Test
    @LongForm
    void supportArchiveHasNeitherArgumentsNorRecords() throws IOException {
        JobHandle failed = cluster.client().submit(IncidentJobs.prices(cluster, "reported"));
        IncidentJobs.release(cluster, "hunter2");
        cluster.client()
                .run(IncidentJobs.holding(cluster, "hunter2", 1)
                        .named("open")
                        .output(cluster.data().resolve("open")));
        OperatorSession.soon().until(() -> failed.status().isTerminal());
        Path zip = cluster.data().resolve("support.zip");
        ExternalCommand ran = OPERATOR.jangada(
                "support",
                "--output",
                zip.toString(),
                "--log",
                cluster.cluster().log(cluster.leader()).toString());
        assertThat(ran.code()).as(ran.out()).isZero();
        StringBuilder all = new StringBuilder();
        try (ZipInputStream files = new ZipInputStream(Files.newInputStream(zip))) {
            for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
                all.append(file.getName()).append(new String(files.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertThat(all).contains("status.json", "jobs/" + failed.id() + ".json", "JOB_FAILED", "state=FAILING");
        assertThat(all.toString().lines())
                .noneMatch(line -> line.contains("hunter2") || line.contains("n/a\\") || line.contains("reading"));
    }

    @Test
    @LongForm
    void shellsCompleteCommands() throws IOException {
        Path script = Files.writeString(
                cluster.data().resolve("completion"),
                OPERATOR.jangada("completion", "bash").out());
        assertThat(ExternalCommand.succeed(
                        "bash",
                        "-c",
                        "source " + script
                                + "; COMP_LINE='jangada workers res'; COMP_WORDS=($COMP_LINE);"
                                + " COMP_CWORD=2; _complete_jangada; echo ${COMPREPLY[@]}"))
                .isEqualTo("resume\n");
        assertThat(ExternalCommand.succeed(
                        Tool.ZSH.require().toString(),
                        "-fc",
                        "HOME=" + cluster.data() + "; source " + script + "; echo $_comps[jangada]"))
                .contains("_complete_jangada");
    }
}
