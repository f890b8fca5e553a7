package dev.jangada.cli.admin;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.ClusterReader;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.StatusReport;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.WorkerStatus;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.DrainWorkerRequest;
import dev.jangada.protocol.v1.ListWorkersResponse;
import dev.jangada.protocol.v1.WorkerInfo;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada workers}, which lists, drains and resumes workers. */
@Command(
        name = "workers",
        addMethodSubcommands = false,
        description = "List, drain and resume workers. The default subcommand is list.",
        footerHeading = "%nExamples:%n",
        footer = {"  jangada workers list --json", "  jangada workers drain w2"})
public final class WorkersCommand {
    private final Terminal terminal;

    public WorkersCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(name = "list", description = "List the workers known to the leader.")
    void list(@Mixin ClusterOptions options, @Mixin OutputOption form) {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            show(cluster.workers().getWorkersList(), form);
        }
    }

    @Command(
            name = "drain",
            description = "Stop assigning tasks to a worker. It leaves the cluster when no job needs its map outputs.")
    void drain(
            @Parameters(paramLabel = "WORKER", description = "id of the worker") String worker,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            show(client.drain(worker), form);
        }
    }

    @Command(
            name = "resume",
            description = "Resume assigning tasks to a draining or drained worker that is still running.")
    void resume(
            @Parameters(paramLabel = "WORKER", description = "id of the worker") String worker,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            show(
                    client.change(
                                    ClientGrpc.getResumeWorkerMethod(),
                                    DrainWorkerRequest.newBuilder()
                                            .setWorker(worker)
                                            .build(),
                                    "workers list")
                            .getWorkersList(),
                    form);
        }
    }

    private void show(List<WorkerInfo> workers, OutputOption form) {
        form.print(
                terminal,
                ListWorkersResponse.newBuilder().addAllWorkers(workers).build(),
                () -> {
                    Table table = new Table(
                            "WORKER",
                            "EPOCH#",
                            "STATE",
                            "ATTACHED",
                            "ATTEMPTS#",
                            "SLOTS#",
                            "OUTPUTS#",
                            "LAST SEEN",
                            "ADDRESS",
                            "");
                    for (WorkerInfo info : workers) {
                        WorkerStatus worker = StatusDecoder.worker(info);
                        boolean isPreemptible = info.getDetails().getPreemptible();
                        table.row(
                                worker.id(),
                                worker.epoch(),
                                StatusReport.state(info),
                                worker.attached() ? "yes" : "no",
                                worker.liveAttempts(),
                                worker.slots(),
                                worker.outputs(),
                                worker.attached() ? Format.duration(worker.lastHeard()) + " ago" : "",
                                worker.address(),
                                isPreemptible && worker.reason().isEmpty() ? "preemptible" : worker.reason());
                    }
                    table.print(terminal.out());
                });
    }
}
