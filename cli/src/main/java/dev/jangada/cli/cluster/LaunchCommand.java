package dev.jangada.cli.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the command line for starting another {@code jangada} process. It uses the launcher script if that started
 * this process, and otherwise this JVM's executable and class path.
 */
public final class LaunchCommand {
    private static final String MAIN = "dev.jangada.cli.JangadaCommand";
    private static final String LAUNCHER_JVM_OPTIONS = "JANGADA_JAVA_OPTS";

    private LaunchCommand() {}

    /** Returns the command line that runs {@code jangada} with {@code arguments} and additional options. */
    public static List<String> with(List<String> arguments, NodeOptions options) {
        List<String> command = new ArrayList<>(options.wrapper());
        String launcher = launcher();
        if (launcher.isEmpty()) {
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.add("-XX:+UseSerialGC");
            command.add("-XX:MetaspaceSize=96m"); // The default of 21m causes a full collection during startup.
            command.addAll(jvmOptions());
            command.addAll(options.jvm());
            command.add("-cp");
            command.add(System.getProperty("java.class.path"));
            command.add(MAIN);
        } else {
            command.add(launcher);
        }
        command.addAll(arguments);
        command.addAll(options.arguments());
        return command;
    }

    /** Returns the variables to add to the environment. The launcher script reads JVM options from there. */
    static Map<String, String> environment(NodeOptions options) {
        Map<String, String> variables = new HashMap<>(options.environment());
        if (!launcher().isEmpty() && !options.jvm().isEmpty()) {
            String own = variables.getOrDefault(LAUNCHER_JVM_OPTIONS, String.join(" ", jvmOptions()));
            variables.put(LAUNCHER_JVM_OPTIONS, (own + " " + String.join(" ", options.jvm())).strip());
        }
        return variables;
    }

    /** Returns the JVM options from the environment, which child processes inherit with or without the launcher. */
    private static List<String> jvmOptions() {
        String words = System.getenv().getOrDefault(LAUNCHER_JVM_OPTIONS, "").strip();
        return words.isEmpty() ? List.of() : List.of(words.split("\\s+"));
    }

    private static String launcher() {
        return System.getProperty("jangada.launcher", "");
    }
}
