package dev.jangada.cli.terminal;

import dev.jangada.api.internal.text.PrintableText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Prints lines for people and programs. What data, names and logs may hold of control characters is shown, so that it can't command
 * a terminal; {@code print} leaves them as they are, for progress.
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
