package dev.jangada.cli.render;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.client.JobStatus;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.StatusResponse;
import dev.jangada.protocol.v1.WorkerInfo;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Formats the status of a cluster, its workers and its jobs. The web console shows the same problem messages. */
public final class StatusReport {
    private static final int PROBLEMS_SHOWN = 4;

    private StatusReport() {}

    public static void print(StatusResponse status, PrintStream out) {
        print(status.getSummary().getSeverity() + ": ", status.getSummary(), out);
        List<Problem> others = status.getProblemsList().stream()
                .filter(problem -> !problem.equals(status.getSummary()))
                .toList();
        others.stream().limit(PROBLEMS_SHOWN).forEach(problem -> print("* ", problem, out));
        if (others.size() > PROBLEMS_SHOWN) {
            out.println("* and " + (others.size() - PROBLEMS_SHOWN) + " more: jangada status --json");
        }
        status.getWarningsList().forEach(warning -> out.println("WARNING: " + warning));
        if (status.getMastersCount() > 0) {
            out.println();
            out.println("masters  "
                    + status.getMastersList().stream()
                            .map(master ->
                                    master.getId() + " " + master.getRole().toLowerCase(Locale.ROOT))
                            .collect(Collectors.joining(", ")));
            out.println("workers  " + status.getWorkers() + ", with " + status.getBusySlots() + " of "
                    + Format.count(status.getSlots(), "slot") + " busy");
            out.println("jobs     " + status.getLiveJobs() + " active, " + Format.count(status.getReadyTasks(), "task")
                    + " waiting");
            status.getMarginsList().forEach(out::println);
        }
    }

    public static void print(String mark, Problem problem, PrintStream out) {
        out.println(mark + PrintableText.ofLine(problem.getMessage()));
        if (!problem.getRemedy().isEmpty()) {
            out.println("  " + problem.getRemedy());
        }
        if (!problem.getCommand().isEmpty()) {
            out.println("    " + problem.getCommand());
        }
    }

    public static Table jobs(List<JobInfo> jobs) {
        Table table = new Table(
                "JOB",
                "NAME",
                "STATE",
                "PROGRESS#",
                "ATTEMPTS#",
                "SUBMITTED",
                "DURATION#",
                "PRIORITY",
                "USER",
                "LABELS");
        for (JobInfo info : jobs) {
            JobStatus job = StatusDecoder.job(info);
            table.row(
                    job.id(),
                    job.name(),
                    job.state(),
                    ProgressText.brief(job),
                    job.attempts().started(),
                    Format.dateTime(job.times().submitted()),
                    job.duration().map(Format::duration).orElse(""),
                    job.priority().name().toLowerCase(Locale.ROOT),
                    info.getSubmitter(),
                    new TreeMap<>(info.getLabelsMap())
                            .entrySet().stream().map(Object::toString).collect(Collectors.joining(",")));
        }
        return table;
    }

    /** Returns the word for a worker's state that the console and the sentences of the masters use. */
    public static String state(WorkerInfo worker) {
        return worker.hasLoss() ? "LOST" : worker.getState().equals("GONE") ? "DRAINED" : worker.getState();
    }

    public static Table load(List<WorkerInfo> workers) {
        Table table = new Table("WORKER", "STATE", "BUSY#", "DISK FREE#", "HEAP#", "EXECUTOR HEAP#", "RUNNING");
        for (WorkerInfo worker : workers) {
            WorkerMetrics metrics = worker.getMetrics();
            int slots = worker.getDetails().getSlots();
            LongFunction<String> bytes = count -> worker.hasMetrics() ? Format.bytes(count) : "";
            table.row(
                    worker.getId(),
                    state(worker),
                    Math.min(slots, worker.getLiveAttempts()) + "/" + slots,
                    bytes.apply(metrics.getResources().getDiskFreeBytes()),
                    bytes.apply(metrics.getResources().getHeapUsedBytes()),
                    bytes.apply(metrics.getExecutorHeapUsedBytes()),
                    worker.getRunningList().stream().limit(2).collect(Collectors.joining(" ")));
        }
        return table;
    }
}
