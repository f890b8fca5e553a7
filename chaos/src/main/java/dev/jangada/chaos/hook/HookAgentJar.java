package dev.jangada.chaos.hook;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import dev.jangada.client.internal.classpath.ClassLocations;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import net.bytebuddy.ByteBuddy;

/**
 * Creates the jar from which a JVM loads the {@link HookAgent}. The jar contains only a manifest that points to the
 * agent's classes, so it needs no build step and also works in an IDE.
 */
public final class HookAgentJar {
    /** The bit of SIGQUIT in the signal masks of {@code /proc/PID/status}. */
    private static final long SIGQUIT = 1 << 2;

    private HookAgentJar() {}

    /** Writes the jar. */
    public static void write(Path jar) {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", HookAgent.class.getName());
        attributes.putValue("Agent-Class", HookAgent.class.getName());
        attributes.putValue("Can-Retransform-Classes", "true");
        attributes.put(
                Attributes.Name.CLASS_PATH,
                List.of(HookAgent.class, ByteBuddy.class).stream()
                        .map(type -> ClassLocations.locationOf(type).toUri().toString())
                        .collect(Collectors.joining(" ")));
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream empty = new JarOutputStream(file, manifest)) {
            empty.finish();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + jar, e);
        }
    }

    /**
     * Returns the JVM options that load the agent if there are hooks, and otherwise allow attaching it later. Loading
     * an agent doubles the CPU time of a JVM's startup.
     */
    public static List<String> options(Path jar, HookFile hooks) {
        String file = "-D" + HookFile.PROPERTY + "=" + hooks.path();
        return List.of(
                "-XX:-DisableAttachMechanism",
                hooks.hooks().isEmpty() ? "-XX:+EnableDynamicAgentLoading" : "-javaagent:" + jar.toAbsolutePath(),
                file);
    }

    /** Loads the agent into a running JVM. Returns false if the JVM is not ready yet or has exited. */
    public static boolean attach(Path jar, long pid) {
        if (!listens(pid)) {
            return false;
        }
        try {
            VirtualMachine machine = VirtualMachine.attach(String.valueOf(pid));
            try {
                machine.loadAgent(jar.toAbsolutePath().toString());
            } finally {
                machine.detach();
            }
            return true;
        } catch (AttachNotSupportedException | AgentLoadException | AgentInitializationException | IOException e) {
            return false;
        }
    }

    /** Attaching sends SIGQUIT, which kills a JVM that has not installed its handler yet. */
    private static boolean listens(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc", String.valueOf(pid), "status")).stream()
                    .filter(line -> line.startsWith("SigCgt:"))
                    .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).strip(), 16) & SIGQUIT) != 0);
        } catch (IOException e) {
            return false;
        }
    }
}
