package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.console.monitor.WeekOfMetrics;
import dev.jangada.integration.jobs.IncidentJobs;
import dev.jangada.integration.support.Browser;
import dev.jangada.integration.support.Grants;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.SharedBrowser;
import dev.jangada.protocol.v1.GrantFact;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests in a browser that the pages offer what works, show true and current values, and have room for any name. */
@Tag("processes")
class TruthfulPagesIT {
    /** Draws the charts of the masters, and returns each entry of their legends with its color. */
    private static final String LEGENDS = """
        const done = arguments[0];
        const line = (master, metric, values) => ({ subject: `master/${master}`, metric, values });
        const history = { times: [1, 2, 3, 4].map((at) => at * 2000), markers: [], series: [
          line('m1', 'follower_lag', [0, 9, -1, -1]),
          line('m2', 'commit_p99_millis', [-1, -1, 8, 3]),
          line('m2', 'follower_lag', [4, 4, 4, 2]),
        ] };
        Promise.all([import('./preact.js'), import('./charts.js')]).then(([{ html, render }, { MetricCharts }]) => {
          const into = document.body.appendChild(document.createElement('div'));
          render(html`<${MetricCharts} history=${history} kind="master" />`, into);
          const color = (entry) => getComputedStyle(entry.firstChild).color;
          const entries = [...into.querySelectorAll('.legend > span')];
          done(entries.map((each) => `${each.innerText}|${color(each)}`).join(';'));
        });
        """;

    private static final String LOG_LINKS = "document.querySelectorAll('a[href*=\"/logs\"]').length > 0";
    private static final String SEARCH_TEXT = "document.querySelector('[type=search]').value";

    private static final String TEXTS_OUTSIDE_THEIR_BOX = """
        [...document.querySelectorAll('.picture g text')].filter(text => text.getBoundingClientRect().right
            > text.parentNode.querySelector('.box').getBoundingClientRect().right).map(text => text.textContent)
        """;

    @TempDir
    static Path warehouse;

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, 1)
            .slots(2)
            .inProcess()
            .secured()
            .launchedWith(options -> options.withVariable("JANGADA_WAREHOUSE", warehouse.toString()));

    @RegisterExtension
    static final SharedBrowser BROWSER = new SharedBrowser();

    private static final OperatorSession OPERATOR = new OperatorSession(cluster);
    private static final String MASTER = "m1";

    /** Has names that are wide for their length, a long key, and colors in its log. */
    public static final class Wide implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.generate(1)
                    .flatMapToPairs(Type.STRING, Type.LONG, (task, out) -> {
                        System.out.println("\033[1;31mERROR\033[0m in color");
                        out.emit("long".repeat(45), 1L);
                    })
                    .sum()
                    .named("WWW MMM WAREHOUSE MOMENTUM WWW MMM")
                    .map((key, sum) -> key + "er")
                    .flatMapToPairs(Type.STRING, Type.LONG, (key, out) -> out.emit(key, 4711L))
                    .sum()
                    .named("顧客別の売上を集計して月ごとに並べ替える🚀🚀🚀🚀")
                    .writeText();
        }
    }

    private static Browser open(String page) {
        return BROWSER.open(OPERATOR.link(MASTER) + "/" + page);
    }

    private static String runNoop(String name, int tasks) {
        return cluster.client()
                .run(Job.builtIn("noop").named(name).arg("tasks", "" + tasks))
                .id();
    }

    private static void follow(Browser browser, String link) {
        browser.script("location.assign('" + link + "')");
    }

    @Test
    void newLinkReplacesTheLoginAndABrokenOneDoesNot() {
        String job = "/jobs/" + runNoop("seen", 2);
        Browser browser = open(job.substring(1) + "/tasks");
        browser.sees("button", "Run again");
        browser.evaluates(LOG_LINKS, "true");
        String viewer = OPERATOR.link(MASTER, OPERATOR.person("eve/view"));

        follow(browser, viewer + job + "/tasks");

        browser.sees("#caller", "eve", "view");
        browser.sees("#attempts", "map/1/0");
        assertThat(browser.text("button")).doesNotContain("Run again");
        assertThat(browser.script("return " + LOG_LINKS)).isEqualTo("false");
        browser.click("Overview");
        browser.clickOn(".picture a");
        browser.sees("main", "slowest and largest tasks");
        assertThat(browser.script("return " + LOG_LINKS)).isEqualTo("false");
        assertThat(browser.text("main")).doesNotContain("Flame graph");

        follow(browser, viewer.substring(0, viewer.length() / 2));

        browser.sees("main", "The link did not log you in", "incomplete", "still logged in as eve");
        browser.open(OPERATOR.url(MASTER));
        browser.sees("#caller", "eve");
    }

    @Test
    @LongForm
    void submitterHasLinksOnlyToTheLogsOfOwnJobs() {
        Path ana = OPERATOR.person("ana/submit");
        String own;
        try (Jangada client =
                Jangada.connect(ana + "@" + cluster.cluster().master(MASTER).api())) {
            own = client.run(Job.builtIn("noop").arg("tasks", "1")).id();
        }
        Browser browser = BROWSER.open(OPERATOR.link(MASTER, ana) + "/jobs/" + runNoop("other", 1) + "/tasks");
        browser.sees("#attempts", "map/0/0");
        assertThat(browser.script("return " + LOG_LINKS)).isEqualTo("false");

        browser.go("jobs/" + own + "/tasks");
        browser.click("map/0/0");

        browser.sees("h1", own + "/map/0");
    }

    @Test
    void searchUnderstandsTheWordsOfAFindingAndBackRestoresIt() {
        String job = runNoop("searched", 12);
        Browser browser = open("jobs/" + job + "/tasks");

        browser.search("Task map 1 on w1");
        browser.evaluates("document.querySelector('#attempts').innerText.match(/map\\S+/g)", "[map/1/0]");
        browser.search("map/11");
        browser.sees("#attempts", "map/11/0");
        browser.script("history.back()");
        browser.evaluates(SEARCH_TEXT, "Task map 1 on w1");

        browser.go("events");
        browser.search("Searche");
        browser.sees("h1", "No problems in the matching events; 1 job succeeded.");
        assertThat(browser.text("td")).contains(job).doesNotContain("w1");
    }

    @Test
    @LongForm
    void olderJobsHaveAWayBack() {
        for (int i = 0; i <= 50; i++) {
            runNoop("paged-" + i + "-", 1);
        }
        Browser browser = open("jobs?search=paged");

        browser.click("Older jobs");
        browser.sees("td", "paged-0-");
        browser.click("Newer jobs");

        browser.sees("td", "paged-50-");
        assertThat(browser.text("main")).doesNotContain("paged-0-", "Newer jobs");
    }

    @Test
    void openPreviewShowsTheRecordsThatReplacedItsOwn() throws IOException {
        count("before");
        Browser browser = open("data?id=words");
        browser.sees(".sheet", "before");

        count("after");

        browser.sees(".sheet", "after");
    }

    private static void count(String word) throws IOException {
        Path input = Files.writeString(cluster.data().resolve(word), word + "\n");
        cluster.client()
                .run(Job.builtIn("wordcount").input(input).output("data:words").overwrite());
    }

    @Test
    void pageSaysThatAPartOfItCannotBeRefreshed() {
        Browser browser = open("workers");
        browser.script("""
            window.send = fetch;
            window.fetch = (url, options) =>
                url.endsWith('/workers') ? Promise.reject(new TypeError()) : send(url, options);
            """);
        runNoop("change", 1);

        browser.sees("main", "Part of this page is from", "cannot be refreshed");
        browser.script("window.fetch = send");
        browser.missesAll("main", "Part of this page is from");
    }

    @Test
    void pageOfAnEndedCommandDoesNotBlameTheMasters() throws Exception {
        ProcessBuilder command = OPERATOR.command("console");
        command.environment().put("BROWSER", "true");
        Process console = command.start();
        Browser browser;
        try {
            browser = BROWSER.open(console.inputReader(StandardCharsets.UTF_8).readLine());
            browser.sees("h1", "The cluster is healthy");
            browser.record(".summary");
        } finally {
            console.destroy();
            console.waitFor();
        }

        browser.sees("main", "The server of this page", "run it again", "The data shown is from", "Last known: ");
        assertThat(browser.recorded()).doesNotContain("No master is responding");
        browser.photograph("ended-command", 1280, "light");
    }

    @Test
    void namesAndCellsFitAndLogsHaveNoColorCodes() throws IOException {
        Browser browser = open("jobs/" + runWide());
        browser.sees(".picture", "WWW MMM", "顧客");
        browser.evaluates(TEXTS_OUTSIDE_THEIR_BOX, "[]");
        browser.click("All logs");
        browser.sees("pre", "ERROR in color");
        browser.click("Output");
        browser.sees(".sheet", "4711");
        browser.evaluates(
                "[...document.querySelectorAll('.sheet')].some(it => it.scrollWidth > it.clientWidth)", "false");
        browser.go("jobs");
        browser.sees("th", "submitter");
        browser.evaluates("Math.max(...[...document.querySelectorAll('th')].map(it => it.offsetHeight)) < 50", "true");
    }

    private static String runWide() {
        return cluster.client()
                .run(Job.of(Wide.class)
                        .named("nightly_" + "revenue_by_region_".repeat(6))
                        .output(cluster.data().resolve("wide"))
                        .overwrite())
                .id();
    }

    @Test
    @LongForm
    void everyPageHasRoomForLongNames() throws IOException {
        String user = "user-with-a-long-name_" + "w".repeat(30);
        new Grants(cluster.masterAddresses()).give(user, GrantFact.Right.READ, "/srv/" + "directory".repeat(25));
        String job = "jobs/" + runWide();
        Browser browser = BROWSER.open(OPERATOR.link(MASTER, OPERATOR.person(user + "/operate")));
        for (String page : List.of("jobs", "events?subject=job", "access", "usage?by=job", job, job + "/output")) {
            browser.go(page);
            browser.inspect("long-" + page.replaceAll("s/job-\\d+|\\?.*", "").replace('/', '-'));
        }
    }

    @Test
    void weekOfHistoryHasItsPeakAndItsLatestValue() throws IOException {
        Browser browser = open("");
        browser.script("""
            const send = fetch;
            const week = JSON.stringify(%s);
            window.fetch = (url, options) =>
                url.includes('/history') ? Promise.resolve(new Response(week)) : send(url, options);
            """.formatted(WeekOfMetrics.json()));

        browser.click("7 days");

        browser.sees("main", "busy 5 (64)", "A point is the mean over 30 min.");
        browser.photograph("week", 1280, "dark");
    }

    @Test
    @LongForm
    void chartCountsSlotsThatAreBusyForPartOfASample() {
        String job = cluster.client()
                .run(IncidentJobs.pause(cluster, "brief", 20, 200))
                .id();

        OperatorSession.soon().untilAsserted(() -> {
            long from = OPERATOR.json(MASTER, "/v1/jobs/" + job)
                    .at("/job/submittedAtMillis")
                    .asLong();
            assertThat(OPERATOR.json(MASTER, "/v1/history?fromMillis=" + from)
                            .path("series")
                            .valueStream()
                            .filter(series -> series.path("metric").asText().equals("busy_slots")))
                    .flatMap(series -> series.path("values").valueStream().toList())
                    .anyMatch(busy -> busy.asDouble() % 1 > 0);
        });
    }

    private static String[] legends() {
        return open("").later(LEGENDS).split(";", -1);
    }

    @Test
    void legendHasTheCurrentValueBeforeThePeak() {
        assertThat(legends())
                .extracting(entry -> entry.substring(0, entry.indexOf('|')))
                .containsExactly("m2 3 ms (8 ms)", "m1 – (9 entries)", "m2 2 entries (4 entries)");
    }

    @Test
    void nodeHasOneColorInAllCharts() {
        String[] legends = legends();

        String color = legends[0].substring(legends[0].indexOf('|'));
        assertThat(legends[2]).startsWith("m2").endsWith(color);
        assertThat(legends[1]).startsWith("m1").doesNotEndWith(color);
    }
}
