package dev.jangada.cli.cluster;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.common.Platform;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.security.Credentials;
import dev.jangada.security.CredentialsException;
import dev.jangada.security.Identity;
import dev.jangada.security.PemFiles;
import dev.jangada.storage.MountNamespace;
import dev.jangada.worker.executor.process.Sandbox;
import dev.jangada.worker.local.SecretDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages the CA and certificates of a local cluster in its {@code security} subdirectory. Security is on while that
 * directory names an owner.
 */
public final class LocalSecurity {
    /** The pool of the workers on other machines. */
    static final String POOL = "pool";

    private final Path cluster;

    public LocalSecurity(Path cluster) {
        this.cluster = cluster;
    }

    private CertificateAuthority authority() {
        return new CertificateAuthority(cluster.resolve("security"));
    }

    /** Returns the operating system user name, adapted to the characters that a certificate allows. */
    private static String userName() {
        String name = System.getProperty("user.name", "").replaceAll("[^A-Za-z0-9._-]", "-");
        return name.matches(Identity.NAME) ? name : "operator";
    }

    /** Returns the file that names the cluster's owner. It does not exist while security is off. */
    private Path owner() {
        return authority().directory().resolve("owner");
    }

    /** Returns the owner's profile directory, or empty if security is off. */
    public Optional<Path> profile() {
        try {
            return Optional.of(
                    authority().place("user", Files.readString(owner()).strip()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw CommandException.failed(owner() + " cannot be read: the cluster may belong to another user", e);
        }
    }

    /** Returns whether a new cluster gets certificates when the command line does not say. */
    public static boolean isSecureByDefault() {
        return !"none".equals(System.getenv("JANGADA_SECURITY"));
    }

    /** Turns security on or off. Turning it on issues any certificates that are missing or expire soon. */
    void choose(boolean isSecure, ClusterLayout layout) {
        try {
            if (!isSecure) {
                Files.deleteIfExists(owner());
                return;
            }
            CertificateAuthority ca =
                    authority().exists() ? authority() : authority().create(layout.clusterId());
            layout.names().forEach(name -> issue(kind(name, layout), name, ""));
            issue("user", userName(), "/operate");
            PemFiles.write(ca.place("user", userName()).resolve(MasterAddresses.FILE), layout.apiAddresses() + "\n");
            PemFiles.write(owner(), userName() + "\n");
        } catch (IOException | CredentialsException e) {
            throw CommandException.failed("cannot create the cluster's certificates: " + e.getMessage(), e);
        }
    }

    private static String kind(String name, ClusterLayout layout) {
        return layout.workers().contains(name) ? "worker" : "master";
    }

    private void issue(String kind, String name, String role) {
        Path location = authority().place(kind, name);
        if (!Files.exists(location.resolve("tls.crt"))
                || Credentials.in(location).warning().isPresent()) {
            authority().issue(kind + "/" + name + role, List.of(), CertificateAuthority.VALIDITY, location);
        }
    }

    /** Returns the {@code --masters} value for these addresses, including the profile if security is on. */
    public String masters(String addresses) {
        return profile()
                .map(own -> MasterAddresses.parse(own + "@" + addresses).toString())
                .orElse(addresses);
    }

    /** Returns the security options for the process {@code name}. */
    List<String> arguments(String name, ClusterLayout layout) {
        if (profile().isEmpty()) {
            return List.of("--security", "none");
        }
        List<String> arguments = new ArrayList<>(List.of(
                "--security", authority().place(kind(name, layout), name).toString()));
        if (layout.workers().contains(name)) {
            arguments.addAll(List.of("--hide", hidden()));
        }
        return arguments;
    }

    /** Returns the security settings of workers on other machines. It issues their certificate if necessary. */
    Map<String, String> poolSettings() {
        if (profile().isEmpty()) {
            return Map.of("security", "none");
        }
        issue("pool", POOL, "");
        return Map.of("security", authority().place("pool", POOL).toString(), "hide", hidden());
    }

    /** Returns the directories that no job may see, separated by commas. */
    private String hidden() {
        return Stream.of("security", "logs", "pids", "nodes")
                .map(name -> ensureDirectory(cluster.resolve(name)).toString())
                .collect(Collectors.joining(","));
    }

    /**
     * Extends {@code options} with a sandbox that prevents a worker from changing the files of other processes. Returns
     * them unchanged for masters and if sandboxing is off.
     */
    NodeOptions confine(String name, ClusterLayout layout, NodeOptions options) {
        String sandboxMode = options.environment().getOrDefault("JANGADA_SANDBOX", System.getenv("JANGADA_SANDBOX"));
        if (profile().isEmpty()
                || !layout.workers().contains(name)
                || !layout.executor().equals("process")
                || "none".equals(sandboxMode)) {
            return options;
        }
        Sandbox sandbox = Sandbox.aroundWorker(
                cluster,
                ensureDirectory(cluster.resolve("nodes").resolve(name)),
                authority().directory(),
                authority().place("worker", name),
                secrets(options.environment()));
        return options.withWrapper(sandbox.wrapper())
                .withJvm("-D" + MountNamespace.PROPERTY + "=" + MountNamespace.name());
    }

    /** Returns the workers' directory of secrets, given the variables that they get besides those of this process. */
    static Path secrets(Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.putAll(variables);
        return SecretDirectory.ofUser(environment).path().orElseThrow();
    }

    private static Path ensureDirectory(Path directory) {
        try {
            Files.createDirectories(directory, Platform.ownerOnly());
            return directory;
        } catch (IOException e) {
            throw CommandException.failed("cannot make " + directory + ": " + e.getMessage(), e);
        }
    }
}
