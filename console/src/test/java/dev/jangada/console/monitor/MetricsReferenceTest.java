package dev.jangada.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.console.monitor.PrometheusText.Definition;
import dev.jangada.master.FakeReplicatedCore;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.leader.CurrentLeadership;
import dev.jangada.master.leader.JobObserver;
import dev.jangada.master.leader.LeaderContext;
import dev.jangada.master.leader.LeaderSettings;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.security.Security;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the reference page for metrics and checks the committed copy. {@code -Dgolden.update=true} rewrites it. */
class MetricsReferenceTest {
    private static final Path PAGE = Path.of("..", "docs", "reference", "metrics.md");

    private static final String INTRODUCTION = """
            # Metrics

            <!-- Generated from MasterMetrics by MetricsReferenceTest. To update, run that test with -Dgolden.update=true. -->

            Every master serves these metrics in the Prometheus text format at `/metrics` on its HTTP port.
            Workers have no metrics endpoint. They send their measurements with their heartbeats, and only the leader exports them.
            See [Monitoring](../operations/monitoring.md) for the setup and the alerts.

            A counter restarts at 0 with the process that measures it, except for `jangada_jobs_submitted_total`, which is replicated.
            """;

    private static final String LABELS = """

            ## Labels

            | Label | Values |
            |---|---|
            | `kind` | The kind of problem in lower case, such as `worker_lost` or `disk_full`. |
            | `of` | The owner of the certificate: `master/ID` or `worker/ID`. |
            | `quantile` | `0.5` or `0.99`, over recent jobs. The summary also has the series `_count` and `_sum`. |
            | `reason` | The reason for the refusal, such as `unauthenticated`, `forbidden`, `connections` or `limit`. |
            | `state` | `succeeded`, `failed` or `cancelled`. |
            | `worker` | The worker's id. |
            """;

    /** A section of the page. A metric belongs to the first section whose pattern matches its name after "jangada_". */
    private record Section(String title, String pattern) {
        boolean matches(Definition metric) {
            return Pattern.compile("jangada_(" + pattern + ")")
                    .matcher(metric.name())
                    .lookingAt();
        }
    }

    private static final List<Section> SECTIONS = List.of(
            new Section("Raft", "raft_"),
            new Section("Masters", "masters?_|leader_"),
            new Section("Jobs and tasks", "jobs?_|tasks_|attempts_"),
            new Section("Workers and executors", "workers?_|executor_"),
            new Section("Problems and security", ""));

    @Test
    void referencePageIsCurrent() throws IOException {
        String page = page(definitions());
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(PAGE, page);
        }
        assertThat(PAGE)
                .as("%s is stale: run MetricsReferenceTest with -Dgolden.update=true", PAGE)
                .hasContent(page);
    }

    @Test
    void everyLabelIsExplained() {
        assertThat(definitions())
                .filteredOn(metric -> !metric.label().isEmpty())
                .isNotEmpty()
                .allSatisfy(metric -> assertThat(LABELS).contains("| `" + metric.label() + "` |"));
    }

    private static List<Definition> definitions() {
        FakeReplicatedCore core = new FakeReplicatedCore();
        LeaderContext context = new LeaderContext(
                "m1",
                "test",
                "first",
                LeaderSettings.DEFAULT,
                () -> 0,
                () -> 0,
                JobObserver.NONE,
                (code, text, cause) -> {});
        CurrentLeadership leadership = new CurrentLeadership(core, context);
        MasterInfo self = MasterInfo.getDefaultInstance();
        try (PeerCalls peers = new PeerCalls("test", core, request -> self, Security.NONE);
                ClusterMonitor monitor = new ClusterMonitor(core, leadership, peers);
                JobTelemetry jobs = new JobTelemetry(core, "test", "")) {
            return new MasterMetrics(core, () -> 0, leadership, () -> self, monitor, jobs, new RefusalCounter())
                    .definitions();
        }
    }

    private static String page(List<Definition> metrics) {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        for (Section section : SECTIONS) {
            page.append("\n## ").append(section.title());
            page.append("\n\n| Name | Type | Unit | Label | Meaning |\n|---|---|---|---|---|\n");
            metrics.stream()
                    .filter(metric -> sectionOf(metric).equals(section))
                    .sorted(Comparator.comparing(Definition::name))
                    .forEach(metric -> page.append(row(metric)));
        }
        return page + LABELS;
    }

    private static Section sectionOf(Definition metric) {
        return SECTIONS.stream()
                .filter(section -> section.matches(metric))
                .findFirst()
                .orElseThrow();
    }

    private static String row(Definition metric) {
        String label = metric.label().isEmpty() ? "" : "`" + metric.label() + "`";
        String help = metric.help().replace("'jangada status'", "`jangada status`");
        return "| " + String.join(" | ", "`" + metric.name() + "`", metric.type(), unit(metric), label, help) + " |\n";
    }

    /** Derives the unit from the Prometheus naming conventions, which the metrics follow. */
    private static String unit(Definition metric) {
        if (metric.name().contains("_bytes")) {
            return "bytes";
        } else if (metric.name().endsWith("_seconds")) {
            return "seconds";
        } else if (metric.name().endsWith("_index")) {
            return "log index";
        }
        return metric.help().startsWith("1 ") ? "0 or 1" : "count";
    }
}
