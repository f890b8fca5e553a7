package dev.jangada.cli.admin;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.ClusterReader;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.StatusReport;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.StatusResponse;
import dev.jangada.protocol.v1.WorkerInfo;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code jangada top}, a live view of workers and jobs. */
@Command(name = "top", description = "Show the busiest workers and the active jobs, refreshed every second.")
public final class TopCommand implements Callable<Integer> {
    private static final String CLEAR = "\u001b[H\u001b[J";
    private static final int ROWS = 10;

    @Option(names = "--once", description = "print one snapshot and exit (the default without a terminal)")
    private boolean once;

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    private final Terminal terminal;

    public TopCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            boolean isLive = !once && terminal.interactive();
            cluster.follow(() -> {
                StatusResponse status = cluster.status();
                List<WorkerInfo> workers = cluster.workers().getWorkersList().stream()
                        .sorted(Comparator.comparingInt(WorkerInfo::getLiveAttempts)
                                .reversed())
                        .limit(ROWS)
                        .toList();
                List<JobInfo> jobs = cluster.jobs(
                        ListJobsRequest.newBuilder().setState("LIVE").setLimit(ROWS));
                if (isLive) {
                    terminal.err().print(CLEAR);
                    terminal.err().flush();
                }
                terminal.out()
                        .println(
                                Format.dateTime(Instant.now()) + "  " + Format.count(status.getLiveJobs(), "active job")
                                        + ", " + Format.count(status.getReadyTasks(), "task") + " waiting");
                StatusReport.print("", status.getSummary(), terminal.out());
                terminal.out().println();
                StatusReport.load(workers).print(terminal.out());
                terminal.out().println();
                StatusReport.jobs(jobs).print(terminal.out());
                return !isLive;
            });
            return ExitCode.SUCCEEDED;
        }
    }
}
