package dev.jangada.chaos.cli;

import dev.jangada.chaos.system.CommandResult;
import java.io.IOException;
import java.time.Duration;

/** Identifies the tested build by its Git commit, or by its version if it does not run from a Git clone. */
final class BuildVersion {
    private BuildVersion() {}

    static String current() {
        String home = System.getProperty("jangada.home", "");
        if (!home.isEmpty()) {
            try {
                ProcessBuilder describe =
                        new ProcessBuilder("git", "-C", home, "describe", "--always", "--dirty", "--abbrev=12");
                return CommandResult.of(describe, Duration.ofSeconds(10))
                        .orThrow("git")
                        .strip();
            } catch (IOException e) {
                return version(); // Git is not installed, or this is not a checkout.
            }
        }
        return version();
    }

    private static String version() {
        String version = BuildVersion.class.getPackage().getImplementationVersion();
        return version == null ? "unknown" : version;
    }
}
