package dev.jangada.cli.job;

import com.google.protobuf.Message;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.console.http.ReportPage;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.GetProfileRequest;
import dev.jangada.protocol.v1.GetThreadDumpRequest;
import dev.jangada.protocol.v1.ProfileFrame;
import dev.jangada.protocol.v1.ProfileResponse;
import dev.jangada.protocol.v1.ThreadDumpResponse;
import dev.jangada.security.FileErrors;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Implements the subcommands of {@code jangada jobs} that write reports and print profiles and thread dumps. */
final class JobInspection {
    /** Frames with a smaller share of the time are not printed. */
    private static final double MIN_SHARE = 0.02;

    private final Terminal terminal;
    private final MasterClient client;
    private final String job;

    JobInspection(Terminal terminal, MasterClient client, String job) {
        this.terminal = terminal;
        this.client = client;
        this.job = job;
    }

    /** Refuses a path that cannot be written, so that a job does not run for nothing. */
    static void checkWritable(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        if (Files.isDirectory(file)
                || directory == null
                || !Files.isDirectory(directory)
                || !Files.isWritable(Files.exists(file) ? file : directory)) {
            throw CommandException.usage(
                    "cannot write " + file + ": name a file in a directory that exists and is writable");
        }
    }

    /** Writes the job's pages to a file, which opens at {@code page}. */
    void writeReport(Path file, String page) {
        try {
            Files.writeString(file, ReportPage.of(job, page, this::call));
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED, "cannot write the report " + file + ": " + FileErrors.reason(e), e);
        }
        terminal.printMessage("wrote the report " + file);
    }

    private <Q extends Message> Message call(MethodDescriptor<Q, ? extends Message> method, Message request) {
        return client.query(method, method.parseRequest(request.toByteString().newInput()));
    }

    /** Returns the node of the graph that contains the step with this number, as users see it. */
    int entryOf(int step) {
        return client
                .query(
                        ClientGrpc.getGetJobGraphMethod(),
                        GetJobRequest.newBuilder().setJob(job).build())
                .getNodesList()
                .stream()
                .filter(node -> node.getPosition() == step && node.getIterations() > 0)
                .map(node -> node.getStep().getEntry())
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        ExitCode.FAILED,
                        job + " has no measured step " + step
                                + ": use the number in the job's graph, which can differ from the number in"
                                + " the step's id",
                        null));
    }

    void printProfile(int entry, OutputOption form) {
        ProfileResponse response = client.query(
                ClientGrpc.getGetProfileMethod(),
                GetProfileRequest.newBuilder().setJob(job).setEntry(entry).build());
        response.getGapsList().forEach(terminal::printMessage);
        form.print(terminal, response, () -> print(response));
    }

    private void print(ProfileResponse response) {
        List<ProfileFrame> frames = response.getProfile().getFramesList();
        long total = frames.stream()
                .filter(frame -> frame.getDepth() == 0)
                .mapToLong(ProfileFrame::getMillis)
                .sum();
        if (total > 0) {
            terminal.out()
                    .println(job + ": " + Format.duration(Duration.ofMillis(total)) + " of task time, "
                            + Format.percent((double) response.getProfile().getFlightRecorderMillis() / total)
                            + " of it sampled by Java Flight Recorder");
        }
        if (response.getFunctionsCount() > 0) {
            Table table = new Table("SHARE#", "TIME#", "SLOWEST LINES OF THE JOB'S CODE");
            response.getFunctionsList()
                    .forEach(function -> table.row(
                            Format.percent((double) function.getMillis() / response.getTaskMillis()),
                            Format.duration(Duration.ofMillis(function.getMillis())),
                            PrintableText.ofLine(function.getName())));
            terminal.out().println();
            table.print(terminal.out());
        }
        if (total == 0) {
            terminal.printMessage("there are no samples" + (response.getFunctionsCount() > 0 ? " for a call tree" : "")
                    + ": the tasks ran for less than 50 ms, or their workers have restarted");
            return;
        }
        terminal.out().println();
        terminal.out().println("Call tree; * marks the job's code:");
        for (ProfileFrame frame : frames) {
            if (frame.getMillis() >= MIN_SHARE * total) {
                terminal.out()
                        .printf(
                                Locale.ROOT,
                                "%4s %s %s%s%n",
                                Format.percent((double) frame.getMillis() / total),
                                frame.getUser() ? "*" : " ",
                                " ".repeat(frame.getDepth()),
                                PrintableText.ofLine(frame.getName()));
            }
        }
    }

    void printThreads(String attempt, boolean all, OutputOption form) {
        ThreadDumpResponse dump = client.query(
                ClientGrpc.getGetThreadDumpMethod(),
                GetThreadDumpRequest.newBuilder()
                        .setJob(job)
                        .setAttempt(attempt)
                        .build());
        form.print(terminal, dump, () -> {
            terminal.out().println(dump.getAttempt() + " on " + dump.getWorker() + "; * marks the job's code");
            dump.getThreadsList().stream().limit(all ? Long.MAX_VALUE : 1).forEach(thread -> {
                terminal.out().println();
                terminal.out().println(PrintableText.ofLine('"' + thread.getName() + "\" " + thread.getState()));
                thread.getFramesList()
                        .forEach(frame -> terminal.out()
                                .println((frame.getUser() ? "  * at " : "    at ")
                                        + PrintableText.ofLine(frame.getText())));
            });
        });
    }
}
