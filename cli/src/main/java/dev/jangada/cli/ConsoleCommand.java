package dev.jangada.cli;

import dev.jangada.cli.config.Setting;
import dev.jangada.cli.config.Settings;
import dev.jangada.client.rpc.HostPort;
import dev.jangada.client.rpc.MasterAddresses;
import dev.jangada.master.http.ApiClient;
import dev.jangada.master.http.ConsoleServer;
import dev.jangada.master.http.Instruments;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;

/** {@code jangada console}. */
@Command(
        name = "console",
        description = "Serve the console of a cluster at one address, in the foreground, whichever masters live."
                + " Each master serves it too, for as long as that master lives.",
        footerHeading = "%nEach option can be given as JANGADA_... in the environment or in the file of --config.%n"
                + "%nExamples:%n",
        footer = "  jangada console --masters m1:7102,m2:7102,m3:7102 --http-address 127.0.0.1:7100")
final class ConsoleCommand extends ServerCommand {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleCommand.class);

    private static final List<Setting> SETTINGS = List.of(
            Setting.of("masters", "HOST:PORT,...", "", "API addresses of masters"),
            Setting.of("http-address", "HOST:PORT", "127.0.0.1:7100", "where it listens"),
            Loopback.EXCEPTION);

    ConsoleCommand(Console console) {
        super(console, SETTINGS);
    }

    @Override
    Server start(Settings settings) throws Exception {
        Optional<MasterAddresses> masters = settings.parsed("masters", MasterAddresses::parse);
        Optional<HostPort> address = settings.parsed("http-address", HostPort::parse);
        address.ifPresent(given -> Loopback.check(settings, "http-address", given.host()));
        settings.check();
        ConsoleServer gateway = listen(address.orElseThrow(), masters.orElseThrow());
        LOG.info("the console is at http://{}/", address.orElseThrow());
        CountDownLatch ended = new CountDownLatch(1);
        return new Server() {
            @Override
            public void awaitEnd() throws InterruptedException {
                ended.await();
            }

            @Override
            public void stop() throws Exception {
                gateway.close();
                ended.countDown();
            }
        };
    }

    private static ConsoleServer listen(HostPort address, MasterAddresses masters) throws Exception {
        try {
            return ConsoleServer.start(
                    new InetSocketAddress(address.host(), address.port()),
                    new ApiClient(
                            masters.addresses().stream().map(HostPort::toString).toList()),
                    List::of,
                    Instruments.NONE);
        } catch (IOException e) {
            throw new IOException(
                    "can't listen on " + address + " (" + e.getMessage() + "): choose another --http-address, or stop"
                            + " what uses it",
                    e);
        }
    }
}
