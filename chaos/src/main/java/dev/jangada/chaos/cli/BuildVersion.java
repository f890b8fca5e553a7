package dev.jangada.chaos.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Identifies the tested build by its Git commit, or by its version if it does not run from a Git clone. */
final class BuildVersion {
    private BuildVersion() {}

    static String current() {
        String home = System.getProperty("jangada.home", "");
        if (!home.isEmpty()) {
            try {
                Process git = new ProcessBuilder("git", "-C", home, "describe", "--always", "--dirty", "--abbrev=12")
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
                String commit = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
                if (git.waitFor(10, TimeUnit.SECONDS) && git.exitValue() == 0 && !commit.isEmpty()) {
                    return commit;
                }
            } catch (IOException e) {
                return version(); // Git is not installed.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return version();
    }

    private static String version() {
        String version = BuildVersion.class.getPackage().getImplementationVersion();
        return version == null ? "unknown" : version;
    }
}
