package dev.jangada.cli.admin;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.v1.ChangeGrantRequest;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GrantFact;
import dev.jangada.protocol.v1.GrantsResponse;
import dev.jangada.protocol.v1.ListGrantsRequest;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada access}, which lists and changes the grants. */
@Command(
        name = "access",
        addMethodSubcommands = false,
        description = "Say what users may read and write, and whose code is trusted. The default subcommand is list.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada access grant ana read s3://shop/sales",
            "  jangada access grant everyone write /data/scratch",
            "  jangada access trust ana",
            "  jangada access list"
        })
public final class AccessCommand {
    private static final String USER = "the name of a user, or everyone";
    private static final String RIGHT = "read, write, or all, which allows any path and includes trust";
    private static final String PATH =
            "for read and write: an absolute path, a URI or data:NAME, with all that is below it";

    private final Terminal terminal;

    public AccessCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(name = "list", description = "List the grants of all users.")
    void list(@Mixin ClusterOptions options, @Mixin OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            GrantsResponse found = client.ask(ClientGrpc.getListGrantsMethod(), ListGrantsRequest.getDefaultInstance());
            form.print(terminal, found, () -> print(found.getGrantsList()));
            if (!found.getUnenforced().isEmpty()) {
                terminal.printMessage(found.getUnenforced());
            }
        }
    }

    @Command(
            name = "grant",
            description = "Let a user read a path, or create outputs there. Writing does not include reading.")
    void grant(
            @Parameters(paramLabel = "USER", description = USER) String user,
            @Parameters(paramLabel = "RIGHT", description = RIGHT) String right,
            @Parameters(arity = "0..1", paramLabel = "PATH", defaultValue = "", description = PATH) String path,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        change(fact(user, right(right), path), false, options, form);
    }

    @Command(name = "revoke", description = "Remove a grant. The user's jobs that need it fail at their next task.")
    void revoke(
            @Parameters(paramLabel = "USER", description = USER) String user,
            @Parameters(paramLabel = "RIGHT", description = RIGHT) String right,
            @Parameters(arity = "0..1", paramLabel = "PATH", defaultValue = "", description = PATH) String path,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        change(fact(user, right(right), path), true, options, form);
    }

    @Command(
            name = "trust",
            description =
                    "Run a user's code also on workers that cannot confine it. It can then use the worker's identity.")
    void trust(
            @Parameters(paramLabel = "USER", description = USER) String user,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        change(fact(user, GrantFact.Right.TRUST, ""), false, options, form);
    }

    @Command(name = "distrust", description = "Run a user's code only on workers that can confine it.")
    void distrust(
            @Parameters(paramLabel = "USER", description = USER) String user,
            @Mixin ClusterOptions options,
            @Mixin OutputOption form) {
        change(fact(user, GrantFact.Right.TRUST, ""), true, options, form);
    }

    private static GrantFact.Right right(String word) {
        return switch (word) {
            case "read" -> GrantFact.Right.READ;
            case "write" -> GrantFact.Right.WRITE;
            case "all" -> GrantFact.Right.ALL;
            case "trust" -> GrantFact.Right.TRUST;
            default -> throw CommandException.usage("the right must be read, write or all");
        };
    }

    private static GrantFact fact(String user, GrantFact.Right right, String path) {
        return GrantFact.newBuilder()
                .setUser(user)
                .setRight(right)
                .setLocation(path)
                .build();
    }

    /** Prints the grants that the user then has, with those of everyone. */
    private void change(GrantFact grant, boolean removes, ClusterOptions options, OutputOption form) {
        try (MasterClient client = options.client(terminal)) {
            GrantsResponse after = client.ask(
                    ClientGrpc.getChangeGrantMethod(),
                    ChangeGrantRequest.newBuilder()
                            .setGrant(grant)
                            .setRemove(removes)
                            .build());
            form.print(
                    terminal,
                    after,
                    () -> print(after.getGrantsList().stream()
                            .filter(each -> List.of(grant.getUser(), "everyone").contains(each.getUser()))
                            .toList()));
        }
    }

    private void print(List<GrantFact> grants) {
        Table table = new Table("USER", "RIGHT", "PATH");
        grants.forEach(grant ->
                table.row(grant.getUser(), grant.getRight().name().toLowerCase(Locale.ROOT), grant.getLocation()));
        table.print(terminal.out());
    }
}
