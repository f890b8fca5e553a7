package dev.jangada.cli.terminal;

import dev.jangada.api.internal.text.PrintableText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * A stream whose {@code println} escapes control characters, so that data, names and logs cannot inject terminal
 * commands. {@code print} does not escape them, because the progress bar needs them.
 */
final class PrintableStream extends PrintStream {

    PrintableStream(PrintStream target) {
        super(target, true, StandardCharsets.UTF_8);
    }

    @Override
    public void println(String text) {
        super.println(PrintableText.ofLines(String.valueOf(text)));
    }

    @Override
    public void println(Object text) {
        println(String.valueOf(text));
    }
}
