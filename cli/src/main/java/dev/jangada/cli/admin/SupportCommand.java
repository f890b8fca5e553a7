package dev.jangada.cli.admin;

import com.google.protobuf.Message;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.ClusterReader;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.ListEventsRequest;
import dev.jangada.protocol.v1.ListEventsResponse;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.ListJobsResponse;
import dev.jangada.protocol.v1.ListMastersRequest;
import dev.jangada.protocol.v1.StatusResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code jangada support}, which writes a redacted archive for a bug report. */
@Command(
        name = "support",
        description = "Write an archive of the cluster's status, events, workers and jobs for a bug"
                + " report. It omits argument values, job logs, exception messages, keys and"
                + " passwords, but includes names and paths.")
public final class SupportCommand implements Callable<Integer> {
    private static final int JOBS = 200;
    private static final int JOBS_EXPLAINED = 20;
    private static final int EVENT_PAGES = 10;
    private static final int LOG_BYTES = 1 << 20;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "the archive to create; must not exist (default: jangada-support-TIME.zip)")
    private Path file = Path.of("jangada-support-" + Instant.now().getEpochSecond() + ".zip");

    @Option(
            names = "--log",
            paramLabel = "FILE",
            arity = "1..*",
            description = "master or worker logs to include; the last MiB of each is added")
    private List<Path> logs = new ArrayList<>();

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    private final Terminal terminal;

    public SupportCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            Map<String, Message> answers = new LinkedHashMap<>();
            StatusResponse status = cluster.status();
            answers.put("status", status);
            List<JobInfo> jobs = status.getMastersCount() == 0 ? List.of() : collect(cluster, answers);
            Redactor redactor = new Redactor(jobs, answers.values());
            Map<String, String> texts = new LinkedHashMap<>();
            texts.put(
                    "version.txt",
                    Format.version() + ", " + System.getProperty("os.name") + " " + System.getProperty("os.version")
                            + ", " + Format.dateTime(Instant.now()) + "\n");
            answers.forEach((name, answer) -> texts.put(name + ".json", ProtoJson.print(redactor.of(answer), true)));
            for (int i = 0; i < logs.size(); i++) {
                texts.put("logs/" + (i + 1) + "-" + logs.get(i).getFileName(), redactor.ofLog(tail(logs.get(i))));
            }
            write(texts);
            terminal.out().println(file);
            terminal.printMessage(Format.count(texts.size(), "file")
                    + " written; the archive contains user names, host names and paths, so review"
                    + " it before sharing");
            return ExitCode.SUCCEEDED;
        }
    }

    /** Adds the cluster's responses to {@code answers}, and returns all jobs that the masters know. */
    private static List<JobInfo> collect(ClusterReader cluster, Map<String, Message> answers) {
        answers.put("workers", cluster.workers());
        answers.put(
                "masters", cluster.read(ClientGrpc.getListMastersMethod(), ListMastersRequest.getDefaultInstance()));
        ListEventsResponse.Builder events = ListEventsResponse.newBuilder().setMore(true);
        for (int page = 0; page < EVENT_PAGES && events.getMore(); page++) {
            long before = page == 0
                    ? 0
                    : events.getEvents(events.getEventsCount() - 1).getSequence();
            events.clearMore()
                    .clearHeader()
                    .clearGaps()
                    .mergeFrom(cluster.read(
                            ClientGrpc.getListEventsMethod(),
                            ListEventsRequest.newBuilder().setBefore(before).build()));
        }
        answers.put("events", events.build());
        List<JobInfo> jobs = cluster.jobs(ListJobsRequest.newBuilder());
        answers.put(
                "jobs",
                ListJobsResponse.newBuilder()
                        .addAllJobs(jobs.subList(0, Math.min(JOBS, jobs.size())))
                        .build());
        jobs.stream()
                .filter(job -> job.getState() != JobPhase.SUCCEEDED)
                .limit(JOBS_EXPLAINED)
                .forEach(job -> answers.put("jobs/" + job.getId(), cluster.explanation(job.getId())));
        return jobs;
    }

    private static String tail(Path log) {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - LOG_BYTES));
            return new String(in.readNBytes(LOG_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new CommandException(ExitCode.USAGE, "--log: " + log + " is not a readable file", e);
        }
    }

    private void write(Map<String, String> texts) {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW))) {
            for (Map.Entry<String, String> text : texts.entrySet()) {
                zip.putNextEntry(new ZipEntry(text.getKey()));
                zip.write(text.getValue().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    file + (e instanceof FileAlreadyExistsException ? " exists" : " can't be written")
                            + ": choose another --output",
                    e);
        }
    }
}
