package dev.jangada.cli;

import dev.jangada.cli.logging.LogProfile;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The training run for the class data sharing archive of client commands. It runs common commands against the cluster
 * that {@link ArchiveTraining} started, and loads no server classes.
 *
 * <p>A JVM loads all classes of its archive before {@code main}. With 5,800 classes instead of the
 * servers' 12,500, a tiny job on a warm cluster took 0.56 s instead of 0.65 s.
 */
final class ClientTraining {
    /** After this time the JVM halts, and the archive contains the classes loaded so far. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Terminal terminal;

    ClientTraining() {
        Terminal own = Terminal.ofProcess();
        // Use an empty environment, because the user's variables may name a real cluster.
        this.terminal = new Terminal(own.out(), own.err(), Map.of(), false, own.width(), true, null);
    }

    /** Runs the training. The arguments are an input file, an output directory and the {@code --masters} option. */
    public static void main(String[] arguments) throws Exception {
        LogProfile.chooseFor();
        haltAfter(() -> {
            ConnectionWarmUp.begin(new String[] {"run", arguments[2]});
            ClientTraining commands = new ClientTraining();
            return commands.runCommands(arguments[0], Path.of(arguments[1]), arguments[2])
                    && commands.runsTablePrograms(Path.of(arguments[1] + "-tables"), arguments[2]);
        });
    }

    /** Runs {@code training} and halts the JVM, with exit code 0 if it returned true. */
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

    /** Runs a job, a script job and two list commands on the cluster. Returns true if all succeeded. */
    boolean runCommands(String text, Path output, String masters) {
        return succeeds("run", "wordcount", text, "--output=" + output, masters)
                && succeeds("stream", text, "--mapper=cat", "--file", text, "--json", "--output=" + output + 2, masters)
                && succeeds("jobs", "list", masters)
                && succeeds("masters", "list", masters);
    }

    /**
     * Runs the programs of {@link TrainingJob} from a jar, as a user would. Each reads the output of the one before.
     */
    boolean runsTablePrograms(Path directory, String... options) throws IOException {
        // From a few thousand records on, the engine generates code for their class.
        StringBuilder rows = new StringBuilder("id,shop,units,score,day\n");
        for (int id = 0; id < 5_000; id++) {
            rows.append(id).append(",shop").append(id % 9).append(",1,0.5,1996-01-01\n");
        }
        Path input = Files.writeString(Files.createDirectories(directory).resolve("sales.csv"), rows);
        String jar = "--jar=" + System.getProperty("java.class.path"); // The launcher names only the jar of this class.
        for (String format : List.of("csv", "json", "parquet")) {
            Path output = directory.resolve("from-" + format);
            Stream<String> words = Stream.of(
                    "run", jar, TrainingJob.class.getName(), "" + input, "--arg=from=" + format, "--output=" + output);
            if (!succeeds(Stream.concat(words, Stream.of(options)).toArray(String[]::new))) {
                return false;
            }
            input = output;
        }
        return true;
    }

    boolean succeeds(String... words) {
        return JangadaCommand.execute(terminal, words) == ExitCode.SUCCEEDED;
    }
}
