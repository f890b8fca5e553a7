package dev.jangada.cli;

import dev.jangada.cli.logging.LogProfile;
import dev.jangada.master.FreePorts;
import dev.jangada.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Loads the classes that servers and commands need, for the class-data archive that the launcher has the JVM write at the end: it runs
 * two masters and a worker with certificates in this process, the usual commands against them, and an embedded job. Decision 12.
 */
final class ArchiveTraining {
    /** Then the archive has what was loaded so far. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Path directory;
    private final CertificateAuthority authority;
    private final Console console;

    private ArchiveTraining(Path directory) {
        this.directory = directory;
        this.authority = new CertificateAuthority(directory.resolve("security")).create("training");
        Console own = Console.ofProcess();
        // Without the user's variables, which may name a real cluster.
        this.console = new Console(own.out(), own.err(), Map.of(), false, own.width(), true);
    }

    /** Takes an empty directory, which the caller removes. Ends the process, with 0 if all commands have succeeded. */
    public static void main(String[] arguments) throws IOException {
        LogProfile.chooseFor();
        CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(ExitCode.FAILED));
        boolean hasSucceeded = false;
        try {
            hasSucceeded = new ArchiveTraining(Path.of(arguments[0])).train();
        } finally {
            Runtime.getRuntime().halt(hasSucceeded ? ExitCode.SUCCEEDED : ExitCode.FAILED);
        }
    }

    private boolean train() throws IOException {
        List<String> at = FreePorts.find(6, directory).stream()
                .map(port -> "127.0.0.1:" + port)
                .toList();
        String group = "--group=m1=" + String.join("/", at.subList(0, 3)) + ",m2=" + String.join("/", at.subList(3, 6));
        String addresses = at.get(1) + "," + at.get(4);
        serve("master", "m1", group, "--bootstrap");
        serve("master", "m2", group, "--bootstrap");
        serve("worker", "w1", "--masters=" + addresses, "--executor=in-process");
        String masters = "--masters=" + issue("user/trainer/operate") + "@" + addresses;
        String text = Files.writeString(directory.resolve("text"), "some words\nand some more\n")
                .toString();
        return succeeds("run", "wordcount", text, "--output=" + directory.resolve("there"), masters)
                && succeeds("jobs", "list", masters)
                && succeeds("masters", "list", masters)
                && succeeds("run", "wordcount", text, "--output=" + directory.resolve("here"));
    }

    private void serve(String role, String id, String... options) {
        String[] words = Stream.concat(
                        Stream.of(
                                role,
                                "--id=" + id,
                                "--directory=" + directory.resolve(id),
                                "--security=" + issue(role + "/" + id)),
                        Stream.of(options))
                .toArray(String[]::new);
        new Thread(() -> JangadaCommand.execute(console, words), id).start();
    }

    private Path issue(String holder) {
        return authority.issue(
                holder, List.of(), Duration.ofDays(1), authority.directory().resolve(holder));
    }

    private boolean succeeds(String... words) {
        return JangadaCommand.execute(console, words) == ExitCode.SUCCEEDED;
    }
}
