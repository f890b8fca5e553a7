package dev.jangada.cli.admin;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ListUploadsRequest;
import dev.jangada.protocol.v1.RemoveUploadsRequest;
import dev.jangada.protocol.v1.UploadInfo;
import dev.jangada.protocol.v1.UploadsResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada uploads}, which lists and deletes the artifacts on the masters. */
@Command(
        name = "uploads",
        addMethodSubcommands = false,
        description = "List and delete the jars and inputs that the masters store. The default subcommand is list.",
        footerHeading = "%nExamples:%n",
        footer = {"  jangada uploads list", "  jangada uploads remove --unused"})
public final class UploadsCommand {
    private static final int DIGEST_SHOWN = 12;

    private final Terminal terminal;

    public UploadsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(name = "list", description = "List your uploads, largest first. Operators see those of all users.")
    void list(@Mixin ClusterOptions options, @Mixin OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            UploadsResponse found =
                    client.ask(ClientGrpc.getListUploadsMethod(), ListUploadsRequest.getDefaultInstance());
            form.print(terminal, found, () -> {
                Table table = new Table("DIGEST", "SIZE#", "USERS", "NEEDED BY");
                for (UploadInfo upload : found.getUploadsList()) {
                    table.row(
                            upload.getDigest().substring(0, DIGEST_SHOWN),
                            Format.bytes(upload.getBytes()),
                            String.join(",", upload.getUsersList()),
                            upload.getJobsCount() > 0
                                    ? String.join(",", upload.getJobsList())
                                    : upload.getPending() ? "a job that is not submitted yet" : "no job");
                }
                table.print(terminal.out());
                terminal.printMessage(total(found));
            });
        }
    }

    @Command(
            name = "remove",
            description = "Delete uploads that no live job needs. Operators can delete those of all users.")
    void remove(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "DIGEST",
                            defaultValue = "",
                            description = "the digest of an upload, or its beginning")
                    String digest,
            @Option(names = "--unused", description = "delete all uploads that no live job needs") boolean all,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        if (all != digest.isEmpty()) {
            throw CommandException.usage("specify either a digest or --unused");
        }
        try (MasterClient client = options.client(terminal)) {
            UploadsResponse removed = client.change(
                    ClientGrpc.getRemoveUploadsMethod(),
                    RemoveUploadsRequest.newBuilder().setDigest(digest).build(),
                    "uploads list");
            form.print(terminal, removed, () -> terminal.out().println("removed " + total(removed)));
        }
    }

    private static String total(UploadsResponse uploads) {
        return Format.count(uploads.getCount(), "upload") + " with " + Format.bytes(uploads.getBytes());
    }
}
