package dev.jangada.chaos.cli;

import dev.jangada.chaos.system.SystemCommands;
import dev.jangada.cli.render.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Identifies the tested build by its version, and in a clone also by its Git commit. */
final class BuildVersion {
    private BuildVersion() {}

    static String current() {
        String home = System.getProperty("jangada.home", "");
        // An installation may be inside another repository, such as that of a home directory.
        if (home.isEmpty() || !Files.exists(Path.of(home, ".git"))) {
            return Format.version();
        }
        try {
            String commit = SystemCommands.run("git", "-C", home, "describe", "--always", "--dirty", "--abbrev=12");
            return Format.version() + ", commit " + commit.strip();
        } catch (IOException e) {
            return Format.version(); // Git is not installed, or the clone belongs to another user.
        }
    }
}
