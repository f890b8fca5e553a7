package dev.jangada.cli.options;

import com.google.protobuf.Message;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.protocol.ProtoJson;
import picocli.CommandLine.Option;

/** Formats the results of a command: for people, or as JSON as {@code /v1} of the masters' console has it. */
public final class OutputOption {
    /** The forms. */
    enum Form {
        TEXT,
        JSON
    }

    @Option(
            names = "-o",
            paramLabel = "text|json",
            description = "form of the result: text for people, or json (camel case names, numbers as numbers)",
            defaultValue = "text")
    private Form form = Form.TEXT;

    public boolean json() {
        return form == Form.JSON;
    }

    /** Prints a message as JSON, or else what {@code text} makes of it. */
    public void print(Terminal terminal, Message message, Runnable text) {
        if (json()) {
            terminal.out().println(ProtoJson.print(message, true));
        } else {
            text.run();
        }
        terminal.out().flush();
    }
}
