package dev.jangada.cli.admin;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.cli.doctor.Doctor;
import dev.jangada.cli.doctor.Finding;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.internal.rpc.ClientTimeouts;
import dev.jangada.client.internal.rpc.MasterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code jangada doctor}, which runs {@link Doctor} and prints its findings. */
@Command(
        name = "doctor",
        description = "Check host names, ports, certificates, clocks, disks and shared paths, and suggest a fix"
                + " for each failure. Changes nothing. Exits with 1 if a check fails.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada doctor --masters PROFILE --path /data",
            "  jangada doctor --masters /etc/jangada/worker@m1:7102,m2:7102,m3:7102   # on a worker that does not join"
        })
public final class DoctorCommand implements Callable<Integer> {
    /** A missing leader is a finding, so the command waits only for longer than an election takes. */
    private static final ClientTimeouts TIMEOUTS =
            new ClientTimeouts(Duration.ofSeconds(6), Duration.ofSeconds(10), Duration.ofMinutes(1));

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Option(
            names = "--path",
            paramLabel = "DIR",
            description = "a directory that all workers should share, in addition to the warehouse; may be repeated")
    private List<String> paths = new ArrayList<>();

    private final Terminal terminal;

    public DoctorCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        List<Finding> findings;
        try (MasterClient client = options.client(terminal, options.required(terminal), TIMEOUTS)) {
            findings = new Doctor(client).examine(paths);
        }
        for (Finding finding : findings) {
            print(finding.result().name(), finding.check().name().toLowerCase(Locale.ROOT), finding.text());
            if (!finding.remedy().isEmpty()) {
                print("", "", "Remedy: " + finding.remedy());
            }
        }
        terminal.out().flush();
        return findings.stream().anyMatch(finding -> finding.result() == Finding.Result.FAIL)
                ? ExitCode.FAILED
                : ExitCode.SUCCEEDED;
    }

    private void print(String result, String check, String text) {
        terminal.out().printf("%-5s %-13s %s%n", result, check, PrintableText.ofLine(text));
    }
}
