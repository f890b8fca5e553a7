package dev.jangada.cli;

import dev.jangada.cli.logging.LogProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The training run for the class data archive of embedded runs. The JVM loads every archived class
 * when it starts, and an embedded run needs neither Ratis nor Netty.
 */
final class EmbeddedTraining {
    private EmbeddedTraining() {}

    /** Runs the training. The argument is an empty directory, which the caller deletes afterwards. */
    public static void main(String[] arguments) throws Exception {
        LogProfile.chooseFor();
        ClientTraining.haltAfter(() -> train(new ClientTraining(), Path.of(arguments[0])));
    }

    /** Runs embedded jobs on text and on tables. Returns true if all succeeded. */
    static boolean train(ClientTraining commands, Path directory) throws IOException {
        Path text = Files.writeString(directory.resolve("words"), "some words\nand some more\n");
        return commands.succeeds("run", "wordcount", text.toString(), "--output=" + directory.resolve("here"))
                && commands.runsTablePrograms(directory.resolve("tables"));
    }
}
