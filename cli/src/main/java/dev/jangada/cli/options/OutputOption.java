package dev.jangada.cli.options;

import com.google.protobuf.Message;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.protocol.ProtoJson;
import picocli.CommandLine.Option;

/** The {@code -o} option, which selects text or JSON output. The JSON matches the {@code /v1} HTTP API. */
public final class OutputOption {
    /** The output formats. */
    enum Form {
        TEXT,
        JSON
    }

    @Option(
            names = "-o",
            paramLabel = "text|json",
            description = "output format (default: text); JSON uses camelCase field names and unquoted numbers",
            defaultValue = "text")
    private Form form = Form.TEXT;

    public boolean json() {
        return form == Form.JSON;
    }

    /** Prints {@code message} if JSON was requested, and otherwise runs {@code text}. */
    public void print(Terminal terminal, Message message, Runnable text) {
        if (json()) {
            terminal.out().println(ProtoJson.print(message, true));
        } else {
            text.run();
        }
        terminal.out().flush();
    }
}
