package dev.jangada.cli;

import dev.jangada.cli.logging.LogProfile;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A training run that loads the classes of the usual commands, and no server's: it runs them against the cluster of an {@link ArchiveTraining}. Decision 12.
 */
final class ClientTraining {
    /** Then the archive has what was loaded so far. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Terminal terminal;

    ClientTraining() {
        Terminal own = Terminal.ofProcess();
        // Without the user's variables, which may name a real cluster.
        this.terminal = new Terminal(own.out(), own.err(), Map.of(), false, own.width(), true);
    }

    /** Takes a text file, a place for an output, and the option that names the masters. */
    public static void main(String[] arguments) throws Exception {
        LogProfile.chooseFor();
        haltAfter(() -> {
            ConnectionWarmUp.begin(new String[] {"run", arguments[2]});
            return new ClientTraining().ask(arguments[0], Path.of(arguments[1]), arguments[2]);
        });
    }

    /** Runs a training and ends the process, with 0 if all commands have succeeded. */
    static void haltAfter(Callable<Boolean> training) throws Exception {
        CompletableFuture.delayedExecutor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(ExitCode.FAILED));
        int code = ExitCode.FAILED;
        try {
            code = training.call() ? ExitCode.SUCCEEDED : ExitCode.FAILED;
        } finally {
            Runtime.getRuntime().halt(code);
        }
    }

    /** Runs a job on a cluster, and asks it for two lists. */
    boolean ask(String text, Path output, String masters) {
        return succeeds("run", "wordcount", text, "--output=" + output, masters)
                && succeeds("jobs", "list", masters)
                && succeeds("masters", "list", masters);
    }

    boolean succeeds(String... words) {
        return JangadaCommand.execute(terminal, words) == ExitCode.SUCCEEDED;
    }
}
