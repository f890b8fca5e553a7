package dev.jangada.cli.server;

import dev.jangada.cli.config.Setting;
import dev.jangada.cli.config.Settings;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.address.HostPort;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.ClientTimeouts;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.console.http.ApiClient;
import dev.jangada.console.http.ConsoleServer;
import dev.jangada.console.http.HttpAuthenticator;
import dev.jangada.console.http.MonitoringEndpoints;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.security.LoginToken;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code jangada console}, which serves the web console and forwards its requests to the masters. */
@Command(
        name = "console",
        description = "Serve the web console in the foreground, at an address that stays available when a"
                + " master fails. Each master also serves the console at its own address.",
        footerHeading = "%nSettings can also come from JANGADA_* environment variables or the --config"
                + " file.%n%nExamples:%n",
        footer = "  jangada console --masters blue/user/ana --http-address 127.0.0.1:7100")
public final class ConsoleCommand extends ServerCommand {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleCommand.class);

    private static final String BEYOND_LOOPBACK = "allow-plaintext-beyond-loopback";
    private static final List<Setting> SETTINGS = List.of(
            Setting.of("masters", "PROFILE", "your profile, or the API addresses of the masters if security is off"),
            Setting.of("http-address", "HOST:PORT", "127.0.0.1:7100", "address to listen on"),
            Setting.of(
                    "host-names",
                    "NAME,...",
                    "other names by which browsers reach this server, such as that of a proxy"),
            Setting.flag(
                    BEYOND_LOOPBACK, "allow a non-loopback --http-address, even though this server does not use TLS"));

    @Option(
            names = "--link",
            description = "print login links for --http-address and each master, valid for 12 hours, and exit")
    private boolean printsLinks;

    private final Terminal terminal;

    public ConsoleCommand(Terminal terminal) {
        super(terminal, SETTINGS);
        this.terminal = terminal;
    }

    @Override
    Server start(Settings settings) throws Exception {
        Optional<MasterAddresses> masters = settings.parsed("masters", MasterAddresses::parse);
        Optional<HostPort> address = settings.parsed("http-address", HostPort::parse);
        boolean isLoopback = address.map(given -> given.host().matches("localhost|127\\.[0-9.]+|::1"))
                .orElse(true);
        if (!isLoopback && !settings.isOn(BEYOND_LOOPBACK)) {
            settings.problem(
                    "http-address",
                    "other machines can reach this address, and the connection is not encrypted:"
                            + " use a master's own console, or add --" + BEYOND_LOOPBACK);
        }
        settings.check();
        String login = masters.orElseThrow()
                .security()
                .credentials()
                .map(own -> "#login=" + LoginToken.of(own))
                .orElse("");
        String link = "http://" + address.orElseThrow().toString().replace("0.0.0.0", "127.0.0.1") + "/" + login;
        if (printsLinks) {
            printLinks(masters.orElseThrow(), link, login);
            return Server.NONE;
        }
        ConsoleServer server = listen(address.orElseThrow(), masters.orElseThrow(), settings.find("host-names"));
        LOG.info("the console is at http://{}/", address.orElseThrow());
        if (isLoopback
                && !login.isEmpty()) { // On other addresses this is a service, and the login token must stay out of its
            // log.
            terminal.out().println("Open " + link);
        }
        return Server.closing(server);
    }

    private void printLinks(MasterAddresses masters, String here, String login) {
        try (MasterClient client = new ClusterOptions().client(terminal, masters, ClientTimeouts.DEFAULT)) {
            for (MasterInfo master : client.masterList().getMastersList()) {
                String http = master.getHttpAddress();
                if (!http.isEmpty()) {
                    terminal.out()
                            .println(master.getId()
                                    + (login.isEmpty() || http.startsWith("127.") ? " http://" : " https://") + http
                                    + "/" + login);
                }
            }
        }
        terminal.out().println("console " + here);
    }

    private static ConsoleServer listen(HostPort address, MasterAddresses masters, Optional<String> names)
            throws Exception {
        List<String> own = Stream.concat(
                        Stream.of(address.toString()),
                        names.stream()
                                .flatMap(list -> Stream.of(list.split(",")))
                                .map(name -> name.strip() + ":" + address.port()))
                .toList();
        try {
            return ConsoleServer.start(
                    new InetSocketAddress(address.host(), address.port()),
                    new ApiClient(
                            masters.addresses().stream().map(HostPort::toString).toList(), masters.security()),
                    new HttpAuthenticator(masters.security(), (user, call) -> {}, new RefusalCounter()),
                    () -> own,
                    MonitoringEndpoints.NONE);
        } catch (IOException e) {
            throw new IOException(
                    "can't listen on " + address + " (" + e.getMessage()
                            + "): choose another --http-address, or stop the process that uses it",
                    e);
        }
    }
}
