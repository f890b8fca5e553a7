package dev.jangada.cli;

import dev.jangada.cli.logging.LogProfile;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.master.FreePorts;
import dev.jangada.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Loads the classes that servers and commands need, for the class-data archive that the launcher has the JVM write at the end: it runs
 * two masters and a worker with certificates in this process, the usual commands against them, and an embedded job. Decision 12.
 */
final class ArchiveTraining {
    private final Path directory;
    private final CertificateAuthority authority;
    private final ClientTraining commands = new ClientTraining();

    private ArchiveTraining(Path directory) {
        this.directory = directory;
        this.authority = new CertificateAuthority(directory.resolve("security")).create("training");
    }

    /**
     * Takes an empty directory, which the caller removes, and then maybe the command that starts a JVM with a {@link ClientTraining}. Ends
     * the process, with 0 if all commands have succeeded.
     */
    public static void main(String[] arguments) throws Exception {
        LogProfile.chooseFor();
        List<String> client = List.of(arguments).subList(1, arguments.length);
        ClientTraining.haltAfter(() -> new ArchiveTraining(Path.of(arguments[0])).train(client));
    }

    private boolean train(List<String> client) throws IOException, InterruptedException {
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
        return commands.ask(text, directory.resolve("there"), masters)
                && (client.isEmpty()
                        || succeeds(client, text, directory.resolve("apart").toString(), masters))
                && commands.succeeds("run", "wordcount", text, "--output=" + directory.resolve("here"));
    }

    private static boolean succeeds(List<String> program, String... words) throws IOException, InterruptedException {
        List<String> command = Stream.concat(program.stream(), Stream.of(words)).toList();
        return new ProcessBuilder(command).inheritIO().start().waitFor() == ExitCode.SUCCEEDED;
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
        new Thread(() -> commands.succeeds(words), id).start();
    }

    private Path issue(String holder) {
        return authority.issue(
                holder, List.of(), Duration.ofDays(1), authority.directory().resolve(holder));
    }
}
