package dev.jangada.cli.admin;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.ClusterReader;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.ListEventsRequest;
import dev.jangada.protocol.v1.ListEventsResponse;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Implements {@code jangada events}, which lists or follows the cluster's event log. */
@Command(name = "events", description = "List cluster events, oldest first. With --json, print one object per line.")
public final class EventsCommand implements Callable<Integer> {
    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "start of the period, such as 90m, 2d or 2026-12-24T18:00 (default: 24h)")
    private String since = "24h";

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "end of the period, in the same format (default: now)")
    private @Nullable String until;

    @Option(names = "--kind", paramLabel = "KIND", description = "show only events of this kind, such as worker_lost")
    private String kind = "";

    @Option(names = "--subject", paramLabel = "ID", description = "show only events about this job, worker or master")
    private String subject = "";

    @Option(names = "--problems", description = "show only problems")
    private boolean problemsOnly;

    @Option(
            names = {"-f", "--follow"},
            description = "keep printing new events until interrupted, even across failovers")
    private boolean follows;

    private final Set<String> reportedGaps = new HashSet<>();

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Mixin
    private OutputOption form = new OutputOption();

    private final Terminal terminal;

    public EventsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            ListEventsRequest.Builder request = ListEventsRequest.newBuilder()
                    .setFromMillis(millis("--since", since))
                    .setToMillis(until == null ? 0 : millis("--until", until))
                    .setKind(kind)
                    .setSubject(subject)
                    .setProblemsOnly(problemsOnly)
                    .setAfter(0);
            cluster.follow(() -> {
                ListEventsResponse page;
                do {
                    page = cluster.read(ClientGrpc.getListEventsMethod(), request.build());
                    page.getGapsList().stream().filter(reportedGaps::add).forEach(terminal::printMessage);
                    for (EventInfo event : page.getEventsList()) {
                        terminal.out().println(form.json() ? ProtoJson.print(event, false) : line(event));
                        request.setAfter(event.getSequence());
                    }
                } while (page.getMore());
                return !follows;
            });
            if (request.getAfter() == 0) {
                terminal.printMessage("no matching events in this period");
            }
            return ExitCode.SUCCEEDED;
        }
    }

    private static String line(EventInfo event) {
        return String.format(
                "%s  %-20s  %s",
                Format.dateTime(Instant.ofEpochMilli(event.getAtMillis())),
                (event.getLabel().isEmpty() ? event.getKind() : event.getLabel())
                        + (event.getResolved() ? " resolved" : ""),
                PrintableText.ofLine(event.getText()));
    }

    /**
     * Parses a point in time and returns it in epoch milliseconds. Accepts a duration before now, or a date with an
     * optional time and offset, including the format that this command prints.
     */
    private static long millis(String option, String text) {
        String iso = text.replaceFirst(" ", "T").replace(" ", "");
        try {
            Instant time = !text.contains("-")
                    ? Instant.now().minus(Format.parseDuration(text))
                    : iso.matches(".*T.*[Z+-].*")
                            ? OffsetDateTime.parse(iso).toInstant()
                            : LocalDateTime.parse(iso.contains("T") ? iso : iso + "T00:00")
                                    .atZone(ZoneId.systemDefault())
                                    .toInstant();
            return Math.max(1, time.toEpochMilli());
        } catch (DateTimeException | ArithmeticException | TypeConversionException e) {
            throw new CommandException(
                    ExitCode.USAGE,
                    option + ": '" + text + "' is not a valid time: use a value such as 90m, 2d or 2026-12-24T18:00",
                    e);
        }
    }
}
