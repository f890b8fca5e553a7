package dev.jangada.cli.admin;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.common.ShellWords;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.RevokeRequest;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.security.Credentials;
import dev.jangada.security.CredentialsException;
import dev.jangada.security.Identity;
import dev.jangada.security.PemFiles;
import dev.jangada.security.Security;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada security}, which manages the cluster's certificate authority (CA). */
@Command(
        name = "security",
        addMethodSubcommands = false,
        description = "Issue, renew and revoke the certificates of masters, workers and users.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada security init blue",
            "  jangada security issue master m1 --ca blue --host m1.example.org",
            "  jangada security issue worker w7 --ca blue",
            "  jangada security issue user ana --ca blue --role submit --masters m1:7102,m2:7102,m3:7102"
        })
public final class SecurityCommand {
    private final Terminal terminal;

    public SecurityCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The option that names the CA directory. */
    static final class AuthorityOption {
        @Option(
                names = "--ca",
                paramLabel = "DIR",
                defaultValue = ".",
                description = "the CA directory created by 'security init' (default: .)")
        private Path directory = Path.of(".");

        CertificateAuthority open() {
            return new CertificateAuthority(directory);
        }
    }

    /** The options for issuing a certificate. */
    static final class CertificateOptions {
        @Option(
                names = "--to",
                paramLabel = "DIR",
                description = "output directory (default: KIND/NAME in the CA directory, where 'renew' finds it)")
        private @Nullable Path to;

        @Option(
                names = "--days",
                paramLabel = "N",
                defaultValue = "365",
                description = "validity period in days (default: 365)")
        private int days;

        @Option(
                names = "--host",
                paramLabel = "NAME",
                description = "a host name of the master, for browsers and Prometheus; may be repeated")
        private List<String> hosts = new ArrayList<>();

        @Option(
                names = "--role",
                paramLabel = "view|submit|operate",
                description = "role of the user (default: submit)")
        private @Nullable String role;

        @Option(
                names = "--masters",
                paramLabel = "HOST:PORT,...",
                description = "API addresses of the masters, to store in the user's profile")
        private @Nullable String masters;
    }

    enum Rotation {
        ADD,
        SWITCH,
        DROP
    }

    private <T> T orFail(Supplier<T> work) {
        try {
            return work.get();
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    @Command(
            name = "init",
            description =
                    "Create the certificate authority (CA) of a cluster. Store it outside the cluster's machines.")
    void init(
            @Parameters(paramLabel = "DIR", description = "directory for the new CA") Path directory,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            description = "name of the cluster (default: the name of DIR)")
                    @Nullable
                    String name) {
        orFail(() -> new CertificateAuthority(directory)
                .create(
                        name != null
                                ? name
                                : String.valueOf(
                                        directory.toAbsolutePath().normalize().getFileName())));
        terminal.printMessage("anyone who has " + directory.resolve("ca.key")
                + " can impersonate every user and server of this cluster: keep it safe");
    }

    @Command(
            name = "issue",
            description = "Issue a certificate and print its directory. The certificate of a pool P is"
                    + " valid for every worker whose id starts with P-.")
    void issue(
            @Parameters(paramLabel = "master|worker|pool|user", description = "kind of certificate") String kind,
            @Parameters(paramLabel = "NAME", description = "id or name of the holder") String name,
            @Mixin AuthorityOption authority,
            @Mixin CertificateOptions options) {
        if (options.days < 1 || options.days > CertificateAuthority.VALIDITY.toDays()) {
            throw CommandException.usage(
                    "--days must be between 1 and " + CertificateAuthority.VALIDITY.toDays() + ", not " + options.days);
        }
        if (options.role != null && !(kind.equals("user") && options.role.matches("view|submit|operate"))) {
            throw CommandException.usage("--role applies only to users, and must be view, submit or operate");
        }
        if (!options.hosts.isEmpty() && !kind.equals("master")) {
            throw CommandException.usage("--host applies only to masters");
        }
        String holder = kind + "/" + name + (kind.equals("user") ? "/" + Objects.toString(options.role, "submit") : "");
        Optional<Identity> before = orFail(() -> authority.open().issued(kind, name))
                .filter(old ->
                        authority.open().holders().contains(authority.open().place(kind, name)));
        Path issued = orFail(() -> {
            Optional<String> masters = Optional.ofNullable(options.masters)
                    .map(text -> new MasterAddresses(MasterAddresses.parse(text).addresses(), Security.NONE) + "\n");
            Path to = Objects.requireNonNullElse(options.to, authority.open().place(kind, name));
            authority.open().issue(holder, options.hosts, Duration.ofDays(options.days), to);
            masters.ifPresent(text -> PemFiles.write(to.resolve(MasterAddresses.FILE), text));
            return to;
        });
        terminal.out().println(issued);
        before.filter(old -> old.role() != Credentials.in(issued).identity().role())
                .ifPresent(old -> terminal.printMessage("copies of the previous certificate keep the role "
                        + old.role().word() + ": to invalidate them, run 'jangada security revoke user " + name
                        + "', then issue this certificate again"));
        if (kind.equals("user") && !Files.exists(issued.resolve(MasterAddresses.FILE))) {
            terminal.printMessage("this profile lists no masters: use it as " + issued
                    + "@HOST:PORT,..., or issue it with --masters");
        }
    }

    @Command(name = "renew", description = "Renew all certificates in the CA directory and print their directories.")
    void renew(@Mixin AuthorityOption authority) {
        changed(orFail(authority.open()::renew), "no restart is needed");
    }

    @Command(
            name = "rotate",
            description = "Replace the CA in three steps: trust the new CA (add), reissue all"
                    + " certificates with it (switch), and stop trusting the old CA (drop).")
    void rotate(
            @Parameters(paramLabel = "add|switch|drop", description = "the step to perform") Rotation step,
            @Mixin AuthorityOption authority) {
        CertificateAuthority ca = authority.open();
        switch (step) {
            case ADD -> changed(orFail(ca::addNext), "ten seconds after the last copy, run 'rotate switch'");
            case SWITCH -> changed(orFail(ca::switchToNext), "ten seconds after the last copy, run 'rotate drop'");
            case DROP -> changed(orFail(ca::dropFormer), "certificates of the old CA are then rejected");
        }
    }

    private void changed(List<Path> holders, String next) {
        holders.forEach(terminal.out()::println);
        terminal.printMessage("copy these files to their holders; " + next);
    }

    @Command(
            name = "show",
            description = "List the certificates in or under DIR and report their problems. Exits with"
                    + " 1 if there are any.")
    int show(
            @Parameters(
                            paramLabel = "DIR",
                            arity = "0..1",
                            defaultValue = ".",
                            description = "a CA or certificate directory (default: .)")
                    Path directory) {
        Table table = new Table("WHO", "ROLE", "CLUSTER", "UNTIL", "CA");
        List<String> problems = new ArrayList<>();
        for (Path holder : Files.exists(directory.resolve("ca.key"))
                ? orFail(new CertificateAuthority(directory)::holders)
                : List.of(directory)) {
            try {
                Credentials credentials = Credentials.in(holder);
                table.row(
                        credentials.identity(),
                        credentials.identity().role().word(),
                        credentials.identity().domain(),
                        Format.dateTime(credentials.expiry()),
                        credentials.issuer());
                credentials.checked().warning().ifPresent(problems::add);
            } catch (CredentialsException e) {
                problems.add(e.getMessage());
            }
        }
        table.print(terminal.out());
        problems.forEach(terminal::printMessage);
        return problems.isEmpty() ? ExitCode.SUCCEEDED : ExitCode.FAILED;
    }

    @Command(
            name = "revoke",
            description = "Revoke all certificates issued so far to a user, worker or pool. Running jobs continue.")
    void revoke(
            @Parameters(paramLabel = "user|worker|pool", description = "kind of certificate") String kind,
            @Parameters(paramLabel = "NAME", description = "id or name of the holder") String name,
            @Option(
                            names = "--ca",
                            paramLabel = "DIR",
                            description = "the CA directory, so that the certificate is not renewed"
                                    + " (default: the CA that contains your profile)")
                    @Nullable
                    Path ca,
            @Mixin ClusterOptions options) {
        if (ca != null
                && orFail(() -> new CertificateAuthority(ca).issued(kind, name)).isEmpty()) {
            throw new CommandException(
                    ExitCode.FAILED,
                    "nothing was revoked: " + ca + " has no certificate for " + kind + "/" + name + "; check the name"
                            + " and the CA (jangada security show " + ShellWords.quote(ca)
                            + "), or omit --ca if the certificate is stored elsewhere");
        }
        try (MasterClient client = options.client(terminal)) {
            client.change(
                    ClientGrpc.getRevokeMethod(),
                    RevokeRequest.newBuilder().setSubject(kind + "/" + name).build(),
                    "events");
            boolean isRetired = Optional.ofNullable(ca)
                    .or(() -> client.masters()
                            .security()
                            .credentials()
                            .flatMap(Credentials::directory)
                            .map(profile -> profile.resolve("../..")))
                    .map(at -> orFail(() -> new CertificateAuthority(at).retire(kind, name)))
                    .orElse(false);
            terminal.printMessage(kind + "/" + name + " is revoked"
                    + (isRetired
                            ? ", and will not be renewed"
                            : ", but it was not found in a local CA: check the name, and"
                                    + " repeat this command with --ca DIR; otherwise 'security"
                                    + " renew' and 'rotate' will issue it again"));
            if (client.masters()
                    .security()
                    .credentials()
                    .filter(own -> own.identity().toString().equals(kind + "/" + name))
                    .isPresent()) {
                terminal.printMessage("you revoked your own certificate: to regain access, run 'jangada"
                        + " security issue user " + name + " --role operate'");
            }
        }
    }
}
