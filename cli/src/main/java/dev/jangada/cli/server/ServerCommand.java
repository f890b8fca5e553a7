package dev.jangada.cli.server;

import dev.jangada.cli.config.Setting;
import dev.jangada.cli.config.Settings;
import dev.jangada.cli.config.SettingsException;
import dev.jangada.cli.logging.JsonLogLayout;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** A command that is a server until it is told to end. Its settings are options too. */
public abstract class ServerCommand implements Callable<Integer> {
    private static final Setting JSON_LOGS = Setting.flag("json-logs", "write the log as JSON, an object on each line");

    private final Terminal terminal;
    private final List<Setting> settings;
    private @Nullable CommandLine commandLine;

    @Option(names = "--config", paramLabel = "FILE", description = "a properties file with settings")
    private @Nullable Path file;

    @Option(names = "--print-config", description = "show every setting with where it comes from, and end")
    private boolean printConfig;

    @SuppressWarnings("UnusedVariable") // read by whoever reports an error, and for the level of logs
    @Option(names = "--verbose", description = "say more, with stack traces")
    private boolean verbose;

    ServerCommand(Terminal terminal, List<Setting> settings) {
        this.terminal = terminal;
        this.settings = Stream.concat(settings.stream(), Stream.of(JSON_LOGS)).toList();
    }

    /** The command with an option for each setting. */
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
        DnsCache.shorten();
        try {
            Server server = start(values);
            try (InterruptHook hook = new InterruptHook(() -> stop(server));
                    SecondSignalHandler again = new SecondSignalHandler(server::stopAtOnce)) {
                server.awaitEnd();
            }
            return ExitCode.SUCCEEDED;
        } catch (SettingsException | CommandException e) {
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        } catch (Exception e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /** Checks the settings and starts the server. */
    abstract Server start(Settings values) throws Exception;

    /** A running server. */
    interface Server {
        /** Of a command that has only printed something. */
        Server NONE = new Server() {
            @Override
            public void awaitEnd() {}

            @Override
            public void stop() {}
        };

        /** Waits until it has ended, whether it was told to or not. */
        void awaitEnd() throws Exception;

        /** Ends it with consideration for others. */
        void stop() throws Exception;

        /** Ends it with no more consideration, since it was told to end again. It may be ending already. */
        default void stopAtOnce() {}
    }

    private void stop(Server server) {
        try {
            server.stop();
        } catch (Exception e) {
            terminal.printMessage("the end was not clean: " + e);
        }
    }

    private Map<String, String> flags() {
        Map<String, String> flags = new HashMap<>();
        if (commandLine != null) {
            for (Setting setting : settings) {
                String value = commandLine.getParseResult().matchedOptionValue(setting.option(), null);
                if (value != null) {
                    flags.put(setting.key(), value);
                }
            }
        }
        return flags;
    }
}
