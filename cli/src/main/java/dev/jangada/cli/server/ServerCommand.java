package dev.jangada.cli.server;

import dev.jangada.cli.config.Setting;
import dev.jangada.cli.config.Settings;
import dev.jangada.cli.logging.JsonLogLayout;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import java.nio.file.Path;
import java.security.Security;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Base class for commands that run a server until it receives a signal. Each setting also becomes an option. */
public abstract class ServerCommand implements Callable<Integer> {
    private static final Setting JSON_LOGS = Setting.flag("json-logs", "write the log as one JSON object per line");
    private static final String DNS_TTL = "networkaddress.cache.ttl";
    private static final String DNS_TTL_OF_FAILURES = "networkaddress.cache.negative.ttl";
    private static final String DNS_TTL_SECONDS = "1";

    private final Terminal terminal;
    private final List<Setting> settings;
    private @Nullable CommandLine commandLine;

    @Option(names = "--config", paramLabel = "FILE", description = "read settings from this properties file")
    private @Nullable Path file;

    @Option(names = "--print-config", description = "print each setting with its value and origin, and exit")
    private boolean printConfig;

    @SuppressWarnings("UnusedVariable") // ErrorHandler reads the option from the parse result
    @Option(names = "--verbose", description = "print more detail, including stack traces")
    private boolean verbose;

    ServerCommand(Terminal terminal, List<Setting> settings) {
        this.terminal = terminal;
        this.settings = Stream.concat(settings.stream(), Stream.of(JSON_LOGS)).toList();
    }

    /** Returns all settings of this server. */
    public List<Setting> settings() {
        return settings;
    }

    /** Returns the picocli model of this command, with an option for each setting. */
    public CommandLine commandLine() {
        CommandSpec spec = CommandSpec.forAnnotatedObject(this);
        for (Setting setting : settings) {
            OptionSpec.Builder option = OptionSpec.builder(setting.option())
                    .type(String.class)
                    .description(setting.description()
                            + (setting.defaultValue().isEmpty() || setting.isSwitch()
                                    ? ""
                                    : " (default: " + setting.defaultValue() + ")"));
            if (setting.isSwitch()) {
                option.arity("0..1").fallbackValue("true").paramLabel("true|false");
            } else {
                option.arity("1").paramLabel(setting.label());
            }
            if (setting.label().endsWith(",...")) { // Each occurrence adds to the list.
                option.type(String[].class);
            }
            spec.addOption(option.build());
        }
        CommandLine line = new CommandLine(spec);
        commandLine = line;
        return line;
    }

    @Override
    public Integer call() {
        Settings values = Settings.read(settings, flags(), terminal.environment(), Optional.ofNullable(file));
        if (printConfig) {
            terminal.out().print(values.print());
            return ExitCode.SUCCEEDED;
        }
        if (values.isOn(JSON_LOGS.key())) {
            JsonLogLayout.use();
        }
        shortenDnsCache();
        try {
            Server server = start(values);
            try (InterruptHook hook = new InterruptHook(() -> stop(server));
                    SecondSignalHandler again = new SecondSignalHandler(server::stopAtOnce)) {
                server.awaitEnd();
            }
            return ExitCode.SUCCEEDED;
        } catch (CommandException e) {
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        } catch (Exception e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /** Validates the settings and starts the server. */
    abstract Server start(Settings values) throws Exception;

    /** A running server. */
    interface Server {
        /** The result of a command that only printed something and started no server. */
        Server NONE = new Server() {
            @Override
            public void awaitEnd() {}

            @Override
            public void stop() {}
        };

        /** Returns a server that runs until it is stopped, which closes {@code resource}. */
        static Server closing(AutoCloseable resource) {
            CountDownLatch ended = new CountDownLatch(1);
            return new Server() {
                @Override
                public void awaitEnd() throws InterruptedException {
                    ended.await();
                }

                @Override
                public void stop() throws Exception {
                    resource.close();
                    ended.countDown();
                }
            };
        }

        /** Blocks until the server has stopped, for any reason. */
        void awaitEnd() throws Exception;

        /** Stops the server gracefully. */
        void stop() throws Exception;

        /** Stops the server immediately, after a second signal. A graceful stop may be in progress. */
        default void stopAtOnce() {}
    }

    private void stop(Server server) {
        try {
            server.stop();
        } catch (Exception e) {
            terminal.printMessage("the server did not stop cleanly: " + e);
        }
    }

    private Map<String, String> flags() {
        Map<String, String> flags = new HashMap<>();
        CommandLine parsed = commandLine;
        if (parsed != null) {
            settings.forEach(setting -> {
                Object value = parsed.getParseResult().matchedOptionValue(setting.option(), null);
                if (value != null) {
                    flags.put(setting.key(), value instanceof String[] all ? String.join(",", all) : (String) value);
                }
            });
        }
        return flags;
    }

    /**
     * Limits how long a server caches DNS results. By default, the JVM and gRPC each cache them for 30 seconds. A
     * recreated container gets a new address, and a master with a stale address cannot reach its peers. Sets the TTL to
     * one second, unless the operator has set another. Call this before the first lookup.
     */
    private static void shortenDnsCache() {
        String ttl = System.getProperty(DNS_TTL, DNS_TTL_SECONDS); // read by gRPC
        System.setProperty(DNS_TTL, ttl);
        Security.setProperty(DNS_TTL, ttl); // read by the JVM
        Security.setProperty(DNS_TTL_OF_FAILURES, DNS_TTL_SECONDS);
    }
}
