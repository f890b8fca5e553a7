package dev.jangada.cli.server;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Opens a secret link in the user's browser. Other users can read the arguments of a process, so the browser gets the
 * name of a file that redirects to the link. Only its owner can read a temporary file. Stateless.
 */
final class BrowserLaunch {
    private BrowserLaunch() {}

    /** Returns whether a browser was started. The file is removed when this process exits. */
    static boolean open(String link, Map<String, String> environment) {
        List<String> command = new ArrayList<>(command(System.getProperty("os.name", ""), environment));
        if (command.isEmpty()) {
            return false;
        }
        try {
            // A browser from a snap, as on Ubuntu, has a /tmp of its own and cannot read hidden directories.
            String directory = System.getProperty(Files.isDirectory(Path.of("/snap")) ? "user.home" : "java.io.tmpdir");
            Path file = Files.createTempFile(Path.of(directory), "jangada-console-", ".html");
            file.toFile().deleteOnExit();
            Files.writeString(
                    file,
                    "<!doctype html><title>Jangada</title><meta http-equiv=refresh content=\"0; url=" + link + "\">\n");
            command.add(file.toUri().toString());
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.DISCARD)
                    .start();
            return true;
        } catch (IOException e) {
            return false; // The caller tells the user to open the link.
        }
    }

    /** Returns the command that opens a URL, or an empty list if the user has no screen on this machine. */
    static List<String> command(String system, Map<String, String> environment) {
        if (!environment.getOrDefault("BROWSER", "").isEmpty()) {
            return List.of(environment.getOrDefault("BROWSER", ""));
        } else if (!system.startsWith("Mac") && !system.startsWith("Windows")) {
            boolean hasScreen = environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY");
            return hasScreen ? List.of("setsid", "xdg-open") : List.of(); // Ctrl-C must not end the browser.
        } else if (environment.containsKey("SSH_CONNECTION")) {
            return List.of();
        }
        return system.startsWith("Mac") ? List.of("open") : List.of("rundll32", "url.dll,FileProtocolHandler");
    }
}
