package dev.jangada.cli;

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

/** {@code jangada top}. */
@Command(name = "top", description = "Show the busiest workers and the live jobs each second, until Ctrl-C.")
final class TopCommand implements Callable<Integer> {
    private static final String CLEAR = "\u001b[H\u001b[J";
    private static final int ROWS = 10;

    @Option(names = "--once", description = "show one screen and end, as without a terminal")
    private boolean once;

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    private final Console console;

    TopCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterReader cluster = new ClusterReader(console, options)) {
            boolean isLive = !once && console.interactive();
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
                    console.err().print(CLEAR);
                    console.err().flush();
                }
                console.out()
                        .println(Format.dateTime(Instant.now()) + "  " + Format.count(status.getLiveJobs(), "live job")
                                + ", " + Format.count(status.getReadyTasks(), "task") + " waiting");
                StatusReport.print("", status.getVerdict(), console.out());
                console.out().println();
                StatusReport.load(workers).print(console.out());
                console.out().println();
                StatusReport.jobs(jobs).print(console.out());
                return !isLive;
            });
            return ExitCode.SUCCEEDED;
        }
    }
}
