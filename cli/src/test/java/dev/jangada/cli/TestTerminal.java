package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.cluster.LocalSecurity;
import dev.jangada.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** Runs commands in this JVM and captures their output. */
public final class TestTerminal {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Terminal console;

    public TestTerminal(Map<String, String> environment, boolean interactive) {
        console = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                environment,
                interactive,
                80,
                false,
                null);
    }

    public TestTerminal() {
        this(Map.of(), false);
    }

    /**
     * Starts a local cluster of processes.
     *
     * @return the value for {@code --masters}
     */
    public static String startCluster(Path directory, int masters, int workers, int slots) {
        return startCluster(
                directory, masters, workers, slots, LocalSecurity.isSecureByDefault() ? "certificates" : "none");
    }

    public static String startCluster(Path directory, int masters, int workers, int slots, String security) {
        TestTerminal console = new TestTerminal();
        int code = console.run(
                "cluster",
                "start",
                "--dir",
                directory.toString(),
                "--master-count",
                String.valueOf(masters),
                "--worker-count",
                String.valueOf(workers),
                "--security=" + security,
                "--slots",
                String.valueOf(slots));
        assertThat(code).as(console.err()).isZero();
        return console.out().strip();
    }

    public Terminal console() {
        return console;
    }

    public int run(String... arguments) {
        return JangadaCommand.execute(console, arguments);
    }

    public String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    public String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
