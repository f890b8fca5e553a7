package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.JobHandle;
import dev.jangada.client.WorkerStatus;
import dev.jangada.integration.jobs.IncidentJobs;
import dev.jangada.integration.support.Browser;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.util.Comparator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what the console shows while a fault lasts. */
@Tag("processes")
class FaultViewsIT {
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

    @RegisterExtension
    static final JangadaCluster cluster =
            JangadaCluster.of(3, 2).slots(2).inProcess().secured();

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

    private static String[] legends() {
        browser.open(OPERATOR.link(cluster.leader()));
        return browser.later(LEGENDS).split(";", -1);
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

    @Test
    @LongForm
    void deadWorkerIsLostOnEveryPageAndItsOutputsAreAtRisk() throws IOException {
        JobHandle job = cluster.client()
                .submit(IncidentJobs.holding(cluster, "risky", 40).arg("free", "12"));
        OperatorSession.soon().until(() -> job.status().stages().stream().anyMatch(stage -> stage.committed() == 12));
        WorkerStatus victim = cluster.client().workers().stream()
                .max(Comparator.comparingInt(WorkerStatus::outputs))
                .orElseThrow();
        String atRisk = victim.outputs() + " finished outputs";
        try {
            browser.open(OPERATOR.link(cluster.leader()));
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
}
