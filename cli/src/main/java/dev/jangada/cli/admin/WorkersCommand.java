package dev.jangada.cli.admin;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.ClusterReader;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.Terminal;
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

/** {@code jangada workers}. */
@Command(
        name = "workers",
        addMethodSubcommands = false,
        description = "Look at workers, and let them go. Without a verb: list.",
        footerHeading = "%nExamples:%n",
        footer = {"  jangada workers list -o json", "  jangada workers drain w2"})
public final class WorkersCommand {
    private final Terminal terminal;

    public WorkersCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(name = "list", description = "List the workers that the leader knows.")
    void list(@Mixin ClusterOptions options, @Mixin OutputOption form) {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            show(cluster.workers().getWorkersList(), form);
        }
    }

    @Command(name = "drain", description = "Give a worker no more work; it is gone once nobody needs what it holds.")
    void drain(
            @Parameters(paramLabel = "WORKER", description = "its id") String worker,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            show(client.drain(worker), form);
        }
    }

    @Command(name = "resume", description = "Give work again to a worker that drains, or was drained and still runs.")
    void resume(
            @Parameters(paramLabel = "WORKER", description = "its id") String worker,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            show(
                    client.ask(
                                    ClientGrpc.getResumeWorkerMethod(),
                                    DrainWorkerRequest.newBuilder()
                                            .setWorker(worker)
                                            .build())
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
                            "HEARD",
                            "ADDRESS",
                            "");
                    workers.stream()
                            .map(StatusDecoder::worker)
                            .forEach(worker -> table.row(
                                    worker.id(),
                                    worker.epoch(),
                                    worker.state(),
                                    worker.attached() ? "yes" : "no",
                                    worker.liveAttempts(),
                                    worker.slots(),
                                    worker.outputs(),
                                    worker.attached() ? Format.duration(worker.lastHeard()) + " ago" : "",
                                    worker.address(),
                                    worker.reason()));
                    table.print(terminal.out());
                });
    }
}
