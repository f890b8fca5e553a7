package dev.jangada.cli.job;

import com.google.protobuf.ByteString;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.ClusterReader;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.protocol.v1.AttemptLog;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetJobLogsRequest;
import dev.jangada.protocol.v1.GetJobLogsResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada logs}. */
@Command(
        name = "logs",
        description =
                "Show what the attempts of a job printed. Workers keep that for 7 days; of the last 20 that failed"
                        + " or were lost, the masters keep the end.")
public final class LogsCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "JOB")
    private String job = "";

    @Parameters(
            index = "1",
            paramLabel = "ATTEMPT",
            arity = "0..1",
            description = "such as map/3/0, or map/3 for all attempts of that task")
    private String attempt = "";

    @Option(
            names = {"-f", "--follow"},
            description = "go on with what is printed until the job ends")
    private boolean follows;

    /** How much of each file is shown, in bytes. */
    private final Map<AttemptRef, Long> shown = new HashMap<>();

    private final Set<String> reportedGaps = new HashSet<>();
    private AttemptRef last = AttemptRef.getDefaultInstance();

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Mixin
    private OutputOption form = new OutputOption();

    private final Terminal terminal;

    public LogsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            if (follows && form.json()) {
                throw CommandException.usage("--follow prints text: leave it out, or -o json");
            }
            cluster.follow(() -> {
                boolean isLast = !follows || cluster.job(job).getFinishedAtMillis() > 0;
                GetJobLogsResponse logs = cluster.read(
                        ClientGrpc.getGetJobLogsMethod(),
                        GetJobLogsRequest.newBuilder()
                                .setJob(job)
                                .setAttempt(attempt)
                                .build());
                logs.getGapsList().stream().filter(reportedGaps::add).forEach(terminal::printMessage);
                if (isLast && logs.getLogsCount() == 0 && shown.isEmpty()) {
                    reportNoLogs();
                }
                form.print(terminal, logs, () -> logs.getLogsList().forEach(this::print));
                return isLast;
            });
            return ExitCode.SUCCEEDED;
        }
    }

    private void reportNoLogs() {
        if (!attempt.isEmpty()) {
            throw new CommandException(
                    ExitCode.FAILED,
                    "there is no log of " + attempt + " of " + job + ": it does not exist, or has printed nothing");
        }
        terminal.printMessage("no output of the attempts of " + job + " was found");
    }

    private void print(AttemptLog log) {
        Long before = shown.get(log.getAttempt());
        boolean isKept = !log.getMessage().isEmpty();
        if (log.getLength() == 0
                ? before != null || (follows && !isKept)
                : before != null && before == log.getLength()) {
            return;
        }
        shown.put(log.getAttempt(), log.getLength());
        if (!last.equals(log.getAttempt())) {
            last = log.getAttempt();
            printHead(log, before == null);
        }
        ByteString text = log.getTextBytes();
        long news = before == null ? text.size() : log.getLength() - before;
        if (news < 0 || news > text.size()) {
            terminal.out().println("--- it printed faster than it was read: some of it may be missing here");
        } else {
            text = text.substring(text.size() - (int) news);
        }
        text.toStringUtf8().lines().forEach(terminal.out()::println);
    }

    private void printHead(AttemptLog log, boolean isFirst) {
        AttemptRef id = log.getAttempt();
        terminal.out()
                .println("=== " + (id.getJob().equals(job) ? "" : id.getJob() + "/")
                        + id.getStage().name().toLowerCase(Locale.ROOT) + "/" + id.getIndex() + "/" + id.getNumber()
                        + " on " + log.getWorker().getWorker() + ", " + log.getState()
                        + (log.getMessage().isEmpty() ? "" : ": " + log.getMessage()));
        if (isFirst) {
            terminal.out()
                    .println("--- " + log.getSource()
                            + (log.getFile().isEmpty() ? "" : "; the whole log: " + log.getFile()));
        }
    }
}
