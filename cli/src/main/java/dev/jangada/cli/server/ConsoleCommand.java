package dev.jangada.cli.server;

import dev.jangada.cli.config.Setting;
import dev.jangada.cli.config.Settings;
import dev.jangada.cli.job.RunConsole;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.console.http.ApiClient;
import dev.jangada.console.http.ConsoleServer;
import dev.jangada.console.http.HttpAuthenticator;
import dev.jangada.console.http.MonitoringEndpoints;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.RefusalCounter;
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
import picocli.CommandLine.Parameters;

/** Implements {@code jangada console}, which serves the web console and forwards its requests to the masters. */
@Command(
        name = "console",
        description = "Open the web console in your browser, logged in, and serve it until you press Ctrl-C."
                + " With --http-address, run it as a service at that address instead.",
        footerHeading = "%nSettings can also come from JANGADA_* environment variables or the --config"
                + " file.%n%nExamples:%n",
        footer = {"  jangada console job-7", "  jangada console --masters blue/user/ana --http-address 127.0.0.1:7100"})
public final class ConsoleCommand extends ServerCommand {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleCommand.class);

    private static final String USUAL_ADDRESS = "127.0.0.1:7100";
    private static final String BEYOND_LOOPBACK = "allow-plaintext-beyond-loopback";
    private static final List<Setting> SETTINGS = List.of(
            Setting.of("masters", "PROFILE", "your profile, or the API addresses of the masters if security is off"),
            Setting.of("http-address", "HOST:PORT", "listen on this address, and open no browser"),
            Setting.of(
                    "host-names",
                    "NAME,...",
                    "other names by which browsers reach this server, such as that of a proxy"),
            Setting.flag(
                    BEYOND_LOOPBACK, "allow a non-loopback --http-address, even though this server does not use TLS"));

    @Option(
            names = "--link",
            description = "print a login link, valid for 12 hours, for the service or the master at --http-address"
                    + " (default: " + USUAL_ADDRESS + "), and exit")
    private boolean printsLink;

    @Parameters(arity = "0..1", paramLabel = "JOB", description = "the job whose page to open, such as job-7")
    private String job = "";

    private final Terminal terminal;

    public ConsoleCommand(Terminal terminal) {
        super(terminal, SETTINGS);
        this.terminal = terminal;
    }

    @Override
    Server start(Settings settings) throws Exception {
        if (!job.matches("(job-[0-9]+)?")) {
            throw CommandException.usage("'" + job + "' is not the id of a job: 'jangada jobs list' shows the ids");
        }
        String page = job.isEmpty() ? "" : "/jobs/" + job;
        boolean isService = settings.find("http-address").isPresent();
        Optional<MasterAddresses> masters = settings.parsed("masters", MasterAddresses::parse);
        Optional<HostPort> address = isService
                ? settings.parsed("http-address", HostPort::parse)
                : Optional.of(HostPort.parse(USUAL_ADDRESS));
        boolean isLoopback = address.map(given -> given.host().matches("localhost|127\\.[0-9.]+|::1"))
                .orElse(true);
        boolean isPlain = isLoopback || settings.isOn(BEYOND_LOOPBACK);
        if (!isPlain && !printsLink) {
            settings.problem(
                    "http-address",
                    "other machines can reach this address, and the connection is not encrypted:"
                            + " use a master's own console, or add --" + BEYOND_LOOPBACK);
        }
        settings.check();
        if (!isService && !printsLink) {
            return open(new RunConsole(terminal, masters.orElseThrow()), page);
        }
        String login = masters.orElseThrow()
                .security()
                .credentials()
                .map(own -> "login=" + LoginToken.of(own))
                .orElse("");
        String link = (isPlain || login.isEmpty() ? "http://" : "https://")
                + address.orElseThrow().toString().replace("0.0.0.0", "127.0.0.1") + "/#" + login + page;
        if (printsLink) {
            terminal.out().println(link);
            return Server.NONE;
        }
        ConsoleServer server = listen(address.orElseThrow(), masters.orElseThrow(), settings.find("host-names"));
        LOG.info("the console is at http://{}/", address.orElseThrow());
        // On other addresses the output is a log that others can read, and the login token must stay out of it.
        if (isLoopback && !login.isEmpty()) {
            terminal.out().println("Open " + link);
        }
        return Server.closing(server);
    }

    private Server open(RunConsole console, String page) {
        boolean isOpening = BrowserLaunch.open(console.url() + page, terminal.environment());
        String tunnel = "ssh -L " + console.port() + ":127.0.0.1:" + console.port() + " THIS_HOST";
        terminal.printMessage((isOpening
                        ? "opening this link in your browser."
                        : "open this link in a browser. On another computer, first run '" + tunnel + "'.")
                + " Press Ctrl-C to stop the console.");
        terminal.out().println(console.url() + page);
        return Server.closing(console);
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
