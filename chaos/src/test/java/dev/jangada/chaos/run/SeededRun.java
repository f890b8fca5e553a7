package dev.jangada.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.process.ProcessTarget;
import dev.jangada.chaos.report.ChaosReport;
import dev.jangada.cli.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.Collection;

/** Performs a chaos run on three masters and two workers. It tests both the cluster and the run itself. */
final class SeededRun {
    private SeededRun() {}

    /**
     * Asserts that no check is violated, and that the leader and a worker were killed.
     *
     * @param performed the checks that the run must have performed
     */
    static void assertPasses(ChaosRun.Plan plan, Path directory, Collection<Check> performed) throws Exception {
        LocalCluster.Size size = new LocalCluster.Size(3, 2, 2, "process");
        ProcessCluster cluster = new ProcessCluster(
                directory.resolve("cluster"),
                new ProcessCluster.Config(size, true, options -> options.withVariable("JANGADA_SANDBOX", "auto")),
                line -> {});
        Path logs = Path.of("target", "chaos-run-logs", "seed-" + plan.seed()).toAbsolutePath();
        RunResult result;
        try (ProcessTarget target = new ProcessTarget(cluster, directory.resolve("data"))) {
            try {
                result = new ChaosRun(target, plan, System.out::println).run();
            } finally {
                target.collectLogs(logs);
                System.out.println("The logs of the nodes are in " + logs);
            }
        }
        String report = new ChaosReport(result, "of this build", "jangada chaos run --seed " + plan.seed()).markdown();
        assertThat(result.findings().violations()).as(report).isEmpty();
        assertThat(result.jobs()).as(report).isPositive();
        assertThat(result.outcome()).as(report).isIn(RunResult.Outcome.PASSED, RunResult.Outcome.INCONCLUSIVE);
        assertThat(result.faults().hits())
                .as(report)
                .extracting(fault -> fault.variant().toString())
                .contains("kill/leader", "kill/worker");
        for (Check check : performed) {
            assertThat(result.findings().timesPerformed(check))
                    .as(check + "\n" + report)
                    .isPositive();
        }
    }
}
