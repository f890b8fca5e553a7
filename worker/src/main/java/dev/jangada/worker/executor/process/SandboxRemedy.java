package dev.jangada.worker.executor.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Names the settings that keep bubblewrap from running on a host. Bubblewrap reports the same few errors for all of
 * them, so this class reads the state of the host instead. Thread-safe.
 */
final class SandboxRemedy {
    private static final String RESTRICTION = "kernel.apparmor_restrict_unprivileged_userns";

    /** The sysctls that forbid user namespaces when they are 0, each with a value that allows them. */
    private static final List<String> SWITCHES =
            List.of("kernel.unprivileged_userns_clone=1", "user.max_user_namespaces=15000");

    private final Path root;
    private final Map<String, String> environment;

    /** Describes the host whose root directory is {@code root}. */
    SandboxRemedy(Path root, Map<String, String> environment) {
        this.root = root;
        this.environment = Map.copyOf(environment);
    }

    static SandboxRemedy ofThisHost() {
        return new SandboxRemedy(Path.of("/"), System.getenv());
    }

    /** Returns what to change, followed by the {@code error} of bubblewrap's trial. */
    String describe(String error) {
        List<String> steps = new ArrayList<>();
        for (String setting : SWITCHES) {
            if (sysctl(setting.substring(0, setting.indexOf('='))).equals("0")) {
                steps.add("set the host's sysctl " + setting);
            }
        }
        if (environment.containsKey("KUBERNETES_SERVICE_HOST")) {
            steps.addAll(inKubernetes());
        } else if (exists(".dockerenv") || exists("run/.containerenv")) {
            steps.addAll(inContainer());
        } else {
            steps.addAll(onHost());
        }
        return (steps.isEmpty() ? "allow user namespaces for bubblewrap" : String.join("; ", steps)) + " (" + error
                + ")";
    }

    private List<String> inKubernetes() {
        String value = "set the chart's workers.podSecurityContext.";
        List<String> steps = new ArrayList<>();
        if (hasSeccompFilter()) {
            steps.add(value + "seccompProfile.type to Unconfined");
        }
        if (needsOwnProfile()) {
            steps.add("load the AppArmor profile jangada-worker on the node, and " + value
                    + "appArmorProfile to {type: Localhost, localhostProfile: jangada-worker}");
        } else if (hasOtherProfile()) {
            steps.add(value + "appArmorProfile.type to Unconfined");
        }
        return steps;
    }

    private List<String> inContainer() {
        String option = "start the container with --security-opt ";
        List<String> steps = new ArrayList<>();
        if (hasSeccompFilter()) {
            steps.add(option + "seccomp=unconfined");
        }
        if (needsOwnProfile()) {
            steps.add(
                    "load the AppArmor profile jangada-worker on the host, and " + option + "apparmor=jangada-worker");
        } else if (hasOtherProfile()) {
            steps.add(option + "apparmor=unconfined");
        }
        return steps;
    }

    /** A seccomp filter shows nothing here, because the worker's systemd unit has a harmless one. */
    private List<String> onHost() {
        String service = "run the worker as the Debian package's service, which loads the AppArmor profile"
                + " jangada-worker, or ";
        // The host's profile for bubblewrap forbids the second sandbox, whatever the sysctl says.
        boolean isNestingDenied = exists("etc/apparmor.d/bwrap-userns-restrict")
                && !exists("etc/apparmor.d/disable/bwrap-userns-restrict")
                && !hasOwnProfile();
        String disable = "disable the profile bwrap-userns-restrict";
        if (needsOwnProfile()) {
            return List.of(
                    service + "set the sysctl " + RESTRICTION + "=0" + (isNestingDenied ? " and " + disable : ""));
        }
        return isNestingDenied && exists("proc/sys/" + RESTRICTION.replace('.', '/'))
                ? List.of(service + disable)
                : List.of();
    }

    private boolean needsOwnProfile() {
        return sysctl(RESTRICTION).equals("1") && !hasOwnProfile();
    }

    private boolean hasOwnProfile() {
        return profile().startsWith("jangada-worker ");
    }

    private boolean hasOtherProfile() {
        return profile().endsWith(" (enforce)") && !hasOwnProfile();
    }

    /** Returns the AppArmor profile of this process and its mode, such as {@code docker-default (enforce)}. */
    private String profile() {
        return read("proc/self/attr/current");
    }

    private boolean hasSeccompFilter() {
        return read("proc/self/status").lines().anyMatch(line -> line.matches("Seccomp:\\s+2"));
    }

    private String sysctl(String name) {
        return read("proc/sys/" + name.replace('.', '/'));
    }

    private boolean exists(String path) {
        return Files.exists(root.resolve(path));
    }

    private String read(String path) {
        // A sysctl is empty after a first read of one byte, with which Files.readString starts on a file of size 0.
        try (var reader = Files.newBufferedReader(root.resolve(path))) {
            return reader.readAllAsString().strip();
        } catch (IOException e) {
            return ""; // This kernel lacks the feature.
        }
    }
}
