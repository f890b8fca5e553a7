package dev.jangada.cli.cluster;

import dev.jangada.client.address.MasterAddresses;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.security.Credentials;
import dev.jangada.security.CredentialsException;
import dev.jangada.security.Identity;
import dev.jangada.security.LoginToken;
import dev.jangada.security.PemFiles;
import dev.jangada.storage.MountNamespace;
import dev.jangada.worker.executor.process.Sandbox;
import dev.jangada.worker.local.PrivateDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the CA and the certificates of a local cluster in its directory {@code security}; the cluster is secure while that has a profile. */
public record LocalSecurity(Path cluster) {
    private CertificateAuthority authority() {
        return new CertificateAuthority(cluster.resolve("security"));
    }

    /** The name of the operating system's user, as far as a certificate can have it. */
    private static String person() {
        String name = System.getProperty("user.name", "").replaceAll("[^A-Za-z0-9._-]", "-");
        return name.matches(Identity.NAME) ? name : "operator";
    }

    /** Names the person whose profile is in use; not there while the cluster runs without security. */
    private Path owner() {
        return authority().directory().resolve("owner");
    }

    /** The directory with which its owner operates it; empty without security. */
    public Optional<Path> profile() {
        try {
            return Optional.of(
                    authority().place("user", Files.readString(owner()).strip()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new LocalClusterException(owner() + " can't be read: is this cluster somebody else's?", e);
        }
    }

    /** Whether a new cluster gets certificates, unless the command line says otherwise. */
    public static boolean isSecureByDefault() {
        return !"none".equals(System.getenv("JANGADA_SECURITY"));
    }

    /** Issues what is missing or ends soon; or turns security off. */
    void choose(boolean isSecure, ClusterLayout plan) {
        try {
            if (!isSecure) {
                Files.deleteIfExists(owner());
                return;
            }
            CertificateAuthority ca =
                    authority().exists() ? authority() : authority().create(plan.clusterId());
            plan.names().forEach(name -> issue(kind(name, plan), name, ""));
            issue("user", person(), "/operate");
            PemFiles.write(ca.place("user", person()).resolve(MasterAddresses.FILE), plan.apiAddresses() + "\n");
            PemFiles.write(owner(), person() + "\n");
        } catch (IOException | CredentialsException e) {
            throw new LocalClusterException("the certificates of the cluster can't be made: " + e.getMessage(), e);
        }
    }

    private static String kind(String name, ClusterLayout plan) {
        return plan.workers().contains(name) ? "worker" : "master";
    }

    private void issue(String kind, String name, String role) {
        Path place = authority().place(kind, name);
        if (!Files.exists(place.resolve("tls.crt"))
                || Credentials.in(place).warning().isPresent()) {
            authority().issue(kind + "/" + name + role, List.of(), CertificateAuthority.VALIDITY, place);
        }
    }

    /** What {@code --masters} takes to reach these addresses. */
    public String masters(String addresses) {
        return profile()
                .map(own -> MasterAddresses.parse(own + "@" + addresses).toString())
                .orElse(addresses);
    }

    /** The options of a process. */
    List<String> arguments(String name, ClusterLayout plan) {
        if (profile().isEmpty()) {
            return List.of("--security", "none");
        }
        List<String> arguments = new ArrayList<>(
                List.of("--security", authority().place(kind(name, plan), name).toString()));
        if (plan.workers().contains(name)) {
            List<Path> hidden = Stream.of("security", "logs", "pids", "nodes")
                    .map(cluster::resolve)
                    .toList();
            hidden.forEach(LocalSecurity::made);
            arguments.addAll(
                    List.of("--hide", hidden.stream().map(Path::toString).collect(Collectors.joining(","))));
        }
        return arguments;
    }

    /** Where a browser goes for the console at {@code http}: with security a file that logs its owner in, so that no secret is printed. */
    public String console(String http) {
        return profile()
                .map(own -> {
                    Path page = authority().directory().resolve("console.html");
                    PemFiles.write(
                            page,
                            "<!doctype html><title>Jangada</title><meta http-equiv=refresh content=\"0; url=http://"
                                    + http + "/#login=" + LoginToken.of(Credentials.in(own)) + "\">\n");
                    return page.toUri() + " (or: jangada console --link)";
                })
                .orElse("http://" + http + "/");
    }

    /** {@code how} a process is started, and for a worker with a sandbox so that it can't change the files of the others. */
    NodeOptions confine(String name, ClusterLayout plan, NodeOptions how) {
        String sandboxMode = how.environment().getOrDefault("JANGADA_SANDBOX", System.getenv("JANGADA_SANDBOX"));
        if (profile().isEmpty()
                || !plan.workers().contains(name)
                || !plan.executor().equals("process")
                || "none".equals(sandboxMode)) {
            return how;
        }
        Sandbox around = Sandbox.aroundWorker(
                cluster,
                made(cluster.resolve("nodes").resolve(name)),
                authority().directory(),
                authority().place("worker", name));
        return how.withWrapper(around.wrapper()).withJvm("-D" + MountNamespace.PROPERTY + "=" + MountNamespace.name());
    }

    private static Path made(Path directory) {
        try {
            PrivateDirectories.create(directory);
            return directory;
        } catch (IOException e) {
            throw new LocalClusterException("cannot make " + directory + ": " + e.getMessage(), e);
        }
    }
}
