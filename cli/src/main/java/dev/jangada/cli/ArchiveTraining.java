package dev.jangada.cli;

import dev.jangada.cli.logging.LogProfile;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.common.plugin.JobCommand;
import dev.jangada.master.FreePorts;
import dev.jangada.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * The training run for the class data sharing (CDS) archive. The launcher script runs this class, and the JVM archives
 * the loaded classes when it exits.
 *
 * <p>To load the classes that servers and commands need, it starts two masters and a worker with certificates in this
 * process, runs common commands against them, and runs embedded jobs.
 * A run with only an embedded job left a master loading 1,250 classes from jars; with this one it loads 260.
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
     * Runs the training and halts the JVM, with exit code 0 if every command succeeded.
     *
     * @param arguments an empty directory, which the caller deletes afterwards, optionally followed by the command line
     *     of a JVM that runs {@link ClientTraining}
     */
    public static void main(String[] arguments) throws Exception {
        LogProfile.chooseFor();
        List<String> client = List.of(arguments).subList(1, arguments.length);
        ClientTraining.haltAfter(() -> new ArchiveTraining(Path.of(arguments[0])).train(client));
    }

    private boolean train(List<String> client) throws IOException, InterruptedException {
        List<String> endpoints = FreePorts.find(6, directory).stream()
                .map(port -> "127.0.0.1:" + port)
                .toList();
        String group = "--group=m1=" + String.join("/", endpoints.subList(0, 3)) + ",m2="
                + String.join("/", endpoints.subList(3, 6));
        String addresses = endpoints.get(1) + "," + endpoints.get(4);
        serve("master", "m1", group, "--bootstrap");
        serve("master", "m2", group, "--bootstrap");
        serve("worker", "w1", "--masters=" + addresses, "--executor=in-process");
        String masters = "--masters=" + issue("user/trainer/operate") + "@" + addresses;
        String text = Files.writeString(directory.resolve("text"), "some words\nand some more\n")
                .toString();
        return commands.runCommands(text, directory.resolve("there"), masters)
                && (client.isEmpty()
                        || succeeds(client, text, directory.resolve("apart").toString(), masters))
                && EmbeddedTraining.train(commands, directory)
                && runPlugins(directory.resolve("tables/from-json"));
    }

    /** Always returns true, because a plugin may lack an optional library. */
    private boolean runPlugins(Path table) {
        for (JobCommand plugin : ServiceLoader.load(JobCommand.class)) {
            commands.succeeds(plugin.example(
                            table.toString(), directory.resolve(plugin.name()).toString())
                    .toArray(String[]::new));
        }
        return true;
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
