package dev.jangada.cli.logging;

import java.util.List;
import java.util.Set;

/** The log level and destination of this process. */
public enum LogProfile {
    /** Logs Jangada's warnings and libraries' errors to stderr. */
    QUIET,
    /** Logs Jangada's informational messages and libraries' warnings to stderr. */
    VERBOSE,
    /** Logs one line per event to stdout. */
    SERVER;

    private static final Set<String> SERVERS = Set.of("master", "worker", "console");

    private static volatile LogProfile chosen = QUIET;

    /** Selects the profile from the command line. Call this before the first logger is created. */
    public static void chooseFor(String... arguments) {
        List<String> words = List.of(arguments);
        if (!words.isEmpty() && SERVERS.contains(words.get(0))) {
            chosen = SERVER;
        } else {
            chosen = words.contains("--verbose") ? VERBOSE : QUIET;
        }
        PlatformLogging.install();
    }

    /** Returns whether this process is a master, worker or console server. */
    public static boolean isServer() {
        return chosen == SERVER;
    }

    static LogProfile chosen() {
        return chosen;
    }
}
