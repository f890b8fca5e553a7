package dev.jangada.chaos.hook;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import net.bytebuddy.ByteBuddy;

/**
 * The jar that the JVM loads the agent from. It holds a manifest only, which says where the agent's classes are, in a jar or a
 * directory: so there is nothing to build first, and a test in an IDE works as well.
 */
public final class HookAgentJar {
    /** In the sets of signals that the system prints. */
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
                        .map(HookAgentJar::origin)
                        .map(URI::toString)
                        .collect(Collectors.joining(" ")));
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream empty = new JarOutputStream(file, manifest)) {
            empty.finish();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + jar, e);
        }
    }

    private static URI origin(Class<?> type) {
        try {
            return type.getProtectionDomain().getCodeSource().getLocation().toURI();
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the class path has an entry that is no address", e);
        }
    }

    /**
     * The options that start a JVM with the agent if there are hooks; without one, so that it can be attached. A JVM with an
     * agent takes twice the processor time to start, since it reads the files of all its classes.
     */
    public static List<String> options(Path jar, HookFile hooks) {
        String file = "-D" + HookFile.PROPERTY + "=" + hooks.path();
        return List.of(
                "-XX:-DisableAttachMechanism",
                hooks.hooks().isEmpty() ? "-XX:+EnableDynamicAgentLoading" : "-javaagent:" + jar.toAbsolutePath(),
                file);
    }

    /** Has a JVM that runs load the agent; false if it is not ready for that, or has ended. */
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

    /** A JVM is attached to by SIGQUIT, which ends whoever does not handle it yet. */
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
