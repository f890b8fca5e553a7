package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.integration.jobs.IncidentJobs;
import dev.jangada.integration.jobs.TableJobs;
import dev.jangada.integration.support.Browser;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.Previews;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.security.Credentials;
import dev.jangada.security.LoginToken;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests in a browser what the pages of an ended job show and offer: its output, its failure, and another run. */
@Tag("processes")
@LongForm
class JobResultsIT {
    @RegisterExtension
    static final JangadaCluster cluster =
            JangadaCluster.of(1, 1).slots(2).inProcess().secured();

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

    private static void open(String page) {
        browser.open(OPERATOR.link(cluster.leader()) + "/jobs/" + page);
    }

    private static String ended(JobHandle job) {
        OperatorSession.soon().until(() -> job.status().isTerminal());
        return job.id();
    }

    @Test
    void cancelledJobRunsAgainAsSubmittedUntilALaterJobHasWritten() throws IOException {
        Job other = IncidentJobs.pause(cluster, "daily", 1, 0);
        cluster.client().run(other);
        JobHandle job = cluster.client()
                .submit(IncidentJobs.holding(cluster, "daily", 1).overwrite());
        job.cancel("by mistake");
        open(ended(job));
        IncidentJobs.release(cluster, "daily");

        browser.confirm("Run again");
        browser.sees("h1", "succeeded in");
        assertThat(cluster.data().resolve("daily/part-r-00000")).isNotEmptyFile();

        String later = cluster.client().run(other.overwrite()).id();
        open(job.id());
        browser.sees("#no-rerun", later + " has written", "jangada jobs rerun " + job.id() + " --overwrite");
        assertThat(browser.text("button")).doesNotContain("Run again");
        ExternalCommand refused = OPERATOR.jangada("jobs", "rerun", job.id());
        assertThat(refused.code()).isNotZero();
        assertThat(refused.out())
                .contains(later + " has written", "--overwrite")
                .doesNotContain("\tat ");

        open(ended(cluster.client().submit(other)));
        browser.sees("#error", "exists; give --overwrite");
        browser.sees("#no-rerun", "--overwrite");
        assertThat(browser.text(".failure")).doesNotContain("Stack trace", "Exception");
        browser.inspect("output-exists");
    }

    @Test
    void previewHasTheValuesOfCatAndMarksThoseThatAreMissing() throws IOException {
        Path output = cluster.data().resolve("sales");
        String id = cluster.client()
                .run(Job.of(TableJobs.Sales.class).output(output))
                .id();
        Previews.assertShows(
                Previews.fetch(cluster, id),
                OPERATOR.jangada("cat", output.toString()).out());

        open(id + "/output");
        browser.sees("td", "25000000.50", "0.10", "9007199254740993", "null", "<b>é</b>");
        assertThat(browser.text("td")).doesNotContain("2.50000005E7");
        browser.sees("td .missing", "missing");
        assertThat(browser.text("td .missing")).doesNotContain("null");
    }

    @Test
    void previewHasAllColumnsAndNamesItsBounds() throws IOException {
        String header = IntStream.rangeClosed(1, 60).mapToObj(at -> "c" + at).collect(Collectors.joining(","));
        String row = "null,," + "1,".repeat(57) + "x".repeat(300);
        Path wide = Files.writeString(cluster.data().resolve("wide.csv"), header + ("\n" + row).repeat(30));
        Job copy =
                Job.of(TableJobs.Copy.class).input(wide).output(cluster.data().resolve("wide"));

        open(cluster.client().run(copy).id() + "/output");
        browser.sees("th", "c1", "c60");
        browser.sees("main", "More rows follow.", "200 characters are cut");
        browser.inspect("output-wide");
    }

    @Test
    void onlyItsOwnerSeesTheRecordAndTheArgumentsOfAFailedJob() throws IOException {
        String id = ended(cluster.client()
                .submit(IncidentJobs.prices(cluster, "sum")
                        .arg("currency", "<i>real</i>")
                        .attempts(1)));
        open(id);
        browser.sees("#record pre", "n/a");
        browser.sees("#record", "prices.csv, byte offset 5");
        browser.sees("#arguments", "currency = <i>real</i>");

        Path eve = new CertificateAuthority(cluster.cluster().directory().resolve("security"))
                .issue(
                        "user/eve/view",
                        List.of(),
                        Duration.ofDays(1),
                        cluster.data().resolve("eve"));
        browser.open(OPERATOR.url(cluster.leader()) + "/#login=" + LoginToken.of(Credentials.in(eve)) + "/jobs/" + id);
        browser.sees("#caller", "eve");
        assertThat(browser.later("fetch('/v1/jobs/" + id + "/explain', {headers: {Authorization: 'Bearer ' +"
                        + " localStorage.login}}).then(answer => answer.text()).then(arguments[0])"))
                .contains("JOB_FAILED")
                .doesNotContain("n/a", "real");
    }

    @Test
    void pythonJobShowsItsRecordItsArgumentsAndItsColumns() throws IOException {
        assertThat(python("1250\nn/a\n", "broken").out()).contains("ValueError");
        openLatest();
        browser.sees("#record", "'n/a'", "broken.txt");
        browser.sees("#arguments", "factor = 2", "api-key = ***");
        browser.inspect("failed-python");
        assertThat(OPERATOR.send("GET", OPERATOR.url(cluster.leader()) + "/v1/jobs")
                        .body())
                .doesNotContain("open-sesame");

        assertThat(python("1250\n", "whole").code()).isZero();
        openLatest();
        browser.click("Output");
        browser.sees("td", "2500");
        browser.sees("th .type", "long");
        assertThat(browser.text("main")).doesNotContain("TEXT");
    }

    private static void openLatest() throws IOException {
        open(OPERATOR.json(cluster.leader(), "/v1/jobs").at("/jobs/0/id").asText());
    }

    private static ExternalCommand python(String input, String name) throws IOException {
        Path script = Files.writeString(cluster.data().resolve("totals.py"), """
            from jangada import run

            def define(job):
                factor = int(job.arg("factor"))
                job.arg("api-key")
                job.read_text().map(lambda line: {"cents": int(line) * factor}).write_csv()

            run(define)
            """);
        ProcessBuilder command = OPERATOR.command();
        command.command(
                Tool.PYTHON_NEWEST.require().toString(),
                script.toString(),
                Files.writeString(cluster.data().resolve(name + ".txt"), input).toString(),
                "--arg=factor=2",
                "--arg=api-key=open-sesame",
                "--output=" + cluster.data().resolve(name));
        command.environment()
                .put(
                        "PYTHONPATH",
                        ExternalCommand.PROJECT
                                .resolve("plugins/scripts/python")
                                .toString());
        return ExternalCommand.run(command);
    }
}
