package dev.jangada.cli.admin;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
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

/** {@code jangada security}. */
@Command(
        name = "security",
        addMethodSubcommands = false,
        description = "Make, renew and revoke the certificates of masters, workers and people.",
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

    /** Names the CA. */
    static final class AuthorityOption {
        @Option(
                names = "--ca",
                paramLabel = "DIR",
                defaultValue = ".",
                description = "what 'security init' has made (default: .)")
        private Path directory = Path.of(".");

        CertificateAuthority open() {
            return new CertificateAuthority(directory);
        }
    }

    /** Holds what a certificate is issued with. */
    static final class CertificateOptions {
        @Option(
                names = "--to",
                paramLabel = "DIR",
                description = "where its files go (default: KIND/NAME in the CA, where 'renew' finds them)")
        private @Nullable Path to;

        @Option(
                names = "--days",
                paramLabel = "N",
                defaultValue = "365",
                description = "how long it is valid (default: 365)")
        private int days;

        @Option(
                names = "--host",
                paramLabel = "NAME",
                description = "of a master, for browsers and Prometheus; may be repeated")
        private List<String> hosts = new ArrayList<>();

        @Option(names = "--role", paramLabel = "view|submit|operate", description = "of a user (default: submit)")
        private @Nullable String role;

        @Option(
                names = "--masters",
                paramLabel = "HOST:PORT,...",
                description = "the API addresses, for a user's profile")
        private @Nullable String masters;
    }

    enum Rotation {
        ADD,
        SWITCH,
        DROP
    }

    private <T> T done(Supplier<T> work) {
        try {
            return work.get();
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    @Command(name = "init", description = "Make the CA of a cluster. Keep it off the cluster's machines.")
    void init(
            @Parameters(paramLabel = "DIR") Path directory,
            @Option(names = "--name", paramLabel = "NAME", description = "of the cluster (default: that of DIR)")
                    @Nullable
                    String name) {
        done(() -> new CertificateAuthority(directory)
                .create(
                        name != null
                                ? name
                                : String.valueOf(
                                        directory.toAbsolutePath().normalize().getFileName())));
        terminal.printMessage(
                "whoever has " + directory.resolve("ca.key") + " can be anybody in this cluster: keep it safe");
    }

    @Command(
            name = "issue",
            description =
                    "Make a certificate, and print its directory. A pool P is any worker whose id begins with P-.")
    void issue(
            @Parameters(paramLabel = "master|worker|pool|user") String kind,
            @Parameters(paramLabel = "NAME") String name,
            @Mixin AuthorityOption authority,
            @Mixin CertificateOptions terms) {
        if (terms.days < 1 || terms.days > CertificateAuthority.VALIDITY.toDays()) {
            throw CommandException.usage(
                    "--days is 1 to " + CertificateAuthority.VALIDITY.toDays() + ", not " + terms.days);
        }
        if (terms.role != null && !(kind.equals("user") && terms.role.matches("view|submit|operate"))) {
            throw CommandException.usage("only a user has a --role: view, submit or operate");
        }
        if (!terms.hosts.isEmpty() && !kind.equals("master")) {
            throw CommandException.usage("only a master has a --host: others are known by their names");
        }
        String holder = kind + "/" + name + (kind.equals("user") ? "/" + Objects.toString(terms.role, "submit") : "");
        Optional<Identity> before = done(() -> authority.open().issued(kind, name))
                .filter(old ->
                        authority.open().holders().contains(authority.open().place(kind, name)));
        Path made = done(() -> {
            Optional<String> masters = Optional.ofNullable(terms.masters)
                    .map(text -> new MasterAddresses(MasterAddresses.parse(text).addresses(), Security.NONE) + "\n");
            Path to = Objects.requireNonNullElse(terms.to, authority.open().place(kind, name));
            authority.open().issue(holder, terms.hosts, Duration.ofDays(terms.days), to);
            masters.ifPresent(text -> PemFiles.write(to.resolve(MasterAddresses.FILE), text));
            return to;
        });
        terminal.out().println(made);
        before.filter(old -> old.role() != Credentials.in(made).identity().role())
                .ifPresent(old -> terminal.printMessage("copies of the certificate before keep the role "
                        + old.role().word() + ": to end that, 'jangada security revoke user " + name
                        + "', and then issue this one again"));
        if (kind.equals("user") && !Files.exists(made.resolve(MasterAddresses.FILE))) {
            terminal.printMessage(
                    "it names no masters: use it as " + made + "@HOST:PORT,..., or issue it with --masters");
        }
    }

    @Command(name = "renew", description = "Issue all certificates below the CA anew, and print their directories.")
    void renew(@Mixin AuthorityOption authority) {
        changed(done(authority.open()::renew), "nothing needs a restart");
    }

    @Command(
            name = "rotate",
            description =
                    "Go over to a new CA: all trust it (add), all get certificates of it (switch), the old one ends (drop).")
    void rotate(@Parameters(paramLabel = "add|switch|drop") Rotation step, @Mixin AuthorityOption authority) {
        CertificateAuthority ca = authority.open();
        switch (step) {
            case ADD -> changed(done(ca::addNext), "ten seconds after all have them: rotate switch");
            case SWITCH -> changed(done(ca::switchToNext), "ten seconds after all have them: rotate drop");
            case DROP -> changed(done(ca::dropFormer), "then the old CA opens nothing");
        }
    }

    private void changed(List<Path> holders, String next) {
        holders.forEach(terminal.out()::println);
        terminal.printMessage("bring these files to their holders; " + next);
    }

    @Command(
            name = "show",
            description =
                    "Say whose the certificates in or below DIR are, and what is wrong with them; exit code 1 if anything is.")
    int show(@Parameters(paramLabel = "DIR", arity = "0..1", defaultValue = ".") Path directory) {
        Table table = new Table("WHO", "ROLE", "CLUSTER", "UNTIL", "CA");
        List<String> wrong = new ArrayList<>();
        for (Path holder : Files.exists(directory.resolve("ca.key"))
                ? done(new CertificateAuthority(directory)::holders)
                : List.of(directory)) {
            try {
                Credentials its = Credentials.in(holder);
                table.row(
                        its.identity(),
                        its.identity().role().word(),
                        its.identity().domain(),
                        Format.dateTime(its.expiry()),
                        its.issuer());
                its.checked().warning().ifPresent(wrong::add);
            } catch (CredentialsException e) {
                wrong.add(e.getMessage());
            }
        }
        table.print(terminal.out());
        wrong.forEach(terminal::printMessage);
        return wrong.isEmpty() ? ExitCode.SUCCEEDED : ExitCode.FAILED;
    }

    @Command(
            name = "revoke",
            description =
                    "Let the masters refuse all certificates that were issued to somebody until now. Their jobs go on.")
    void revoke(
            @Parameters(paramLabel = "user|worker|pool") String kind,
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--ca",
                            paramLabel = "DIR",
                            description =
                                    "the CA, which is not to renew it (default: the one that the profile lies in)")
                    @Nullable
                    Path ca,
            @Mixin ClusterOptions options) {
        if (ca != null
                && done(() -> new CertificateAuthority(ca).issued(kind, name)).isEmpty()) {
            throw new CommandException(
                    ExitCode.FAILED,
                    "nothing was revoked: " + ca + " keeps no certificate of " + kind + "/" + name + "; check the name"
                            + " and the CA ('jangada security show " + ca
                            + "'), or leave out --ca for one kept elsewhere");
        }
        try (MasterClient client = options.client(terminal)) {
            client.ask(
                    ClientGrpc.getRevokeMethod(),
                    RevokeRequest.newBuilder().setSubject(kind + "/" + name).build());
            boolean isNoted = Optional.ofNullable(ca)
                    .or(() -> client.masters()
                            .security()
                            .credentials()
                            .flatMap(Credentials::directory)
                            .map(profile -> profile.resolve("../..")))
                    .map(at -> done(() -> new CertificateAuthority(at).retire(kind, name)))
                    .orElse(false);
            terminal.printMessage(
                    kind + "/" + name + " is revoked"
                            + (isNoted
                                    ? ", and will not be renewed"
                                    : ", but no CA here keeps it: check the name, and repeat this with --ca DIR, or 'security renew' and 'rotate' issue it again"));
            if (client.masters()
                    .security()
                    .credentials()
                    .filter(own -> own.identity().toString().equals(kind + "/" + name))
                    .isPresent()) {
                terminal.printMessage(
                        "that is you: to get in again, 'jangada security issue user " + name + " --role operate'");
            }
        }
    }
}
