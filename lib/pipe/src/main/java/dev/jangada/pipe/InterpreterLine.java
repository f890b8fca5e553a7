package dev.jangada.pipe;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads and checks the {@code #!} line of a script. Thread-safe. */
public final class InterpreterLine {
    /** Linux reads no more of the line. */
    private static final int MAX_BYTES = 256;

    private InterpreterLine() {}

    /** Returns the first line of a file after its {@code #!}, or empty if the file does not start with that. */
    public static Optional<String> of(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String head = new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            return head.startsWith("#!") ? Optional.of(head.substring(2).split("\n", -1)[0]) : Optional.empty();
        }
    }

    /**
     * Throws {@link CommandException} if the line ends with a CR, which would become part of the interpreter's name.
     */
    public static void checkEnding(String script, String line) {
        if (line.endsWith("\r")) {
            throw CommandException.permanent("the script " + script + " has Windows line endings (CRLF), so its #! line"
                    + " names no interpreter: convert it with dos2unix, or name the interpreter in the command");
        }
    }
}
