package dev.jangada.chaos.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.CreateContainerResponse;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The Docker operations that a chaos run needs. Containers are identified by name. Thread-safe. */
final class DockerEngine implements AutoCloseable {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(90);
    private static final int LOG_SECONDS = 30;
    private static final int FREEZE_ATTEMPTS = 10;
    private static final long FREEZE_PAUSE_NANOS = 100_000_000;
    private static final long PERIOD_MICROS = 100_000;
    private static final long NO_LIMIT = -1;

    private final DockerClient docker;

    /** Uses the engine configured in the environment, or the local one. */
    DockerEngine() {
        DefaultDockerClientConfig config =
                DefaultDockerClientConfig.createDefaultConfigBuilder().build();
        docker = DockerClientImpl.getInstance(
                config,
                new ZerodepDockerHttpClient.Builder()
                        .dockerHost(config.getDockerHost())
                        .sslConfig(config.getSSLConfig())
                        .connectionTimeout(Duration.ofSeconds(10))
                        .responseTimeout(ANSWER_TIMEOUT)
                        .build());
    }

    /** Returns the engine's version. It throws if the engine is unreachable. */
    String version() {
        return String.valueOf(docker.versionCmd().exec().getVersion());
    }

    boolean hasImage(String image) {
        return docker.listImagesCmd().withShowAll(false).exec().stream()
                .flatMap(found -> found.getRepoTags() == null
                        ? java.util.stream.Stream.empty()
                        : Arrays.stream(found.getRepoTags()))
                .anyMatch(tag -> tag.equals(image) || tag.equals(image + ":latest"));
    }

    void createNetwork(String name) {
        docker.createNetworkCmd().withName(name).withDriver("bridge").exec();
    }

    void removeNetwork(String name) {
        docker.removeNetworkCmd(name).exec();
    }

    /**
     * Creates a container without starting it.
     *
     * @param network the network on which other containers resolve its host name
     * @param binds host directories to mount, as {@code HOST:CONTAINER}
     */
    void create(
            String name,
            String image,
            String hostname,
            String network,
            List<String> command,
            Map<String, String> environment,
            List<String> binds) {
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode(network)
                .withCapDrop(Capability.ALL)
                .withSecurityOpts(List.of("no-new-privileges:true"))
                .withBinds(binds.stream().map(Bind::parse).toArray(Bind[]::new));
        CreateContainerResponse unused = docker.createContainerCmd(image)
                .withName(name)
                .withHostName(hostname)
                .withAliases(hostname)
                .withCmd(command)
                .withEnv(environment.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .toList())
                .withHostConfig(host)
                .exec();
    }

    /** Starts a container unless it is running. */
    void start(String name) {
        try {
            docker.startContainerCmd(name).exec();
        } catch (NotModifiedException e) {
            return; // Already running.
        }
    }

    /** Kills all processes of a container with SIGKILL, if it is running. */
    void kill(String name) {
        if (isRunning(name)) {
            docker.killContainerCmd(name).exec();
        }
    }

    /** Sends SIGTERM, and SIGKILL after the grace period. */
    void stop(String name, Duration grace) {
        try {
            docker.stopContainerCmd(name).withTimeout((int) grace.toSeconds()).exec();
        } catch (NotModifiedException e) {
            return; // Already stopped.
        }
    }

    /**
     * Freezes a container and returns whether that succeeded. It retries, because the kernel may give up under heavy
     * load.
     */
    boolean pause(String name) {
        boolean isFrozen = false;
        for (int attempt = 0; !isFrozen && attempt < FREEZE_ATTEMPTS; attempt++) {
            try {
                docker.pauseContainerCmd(name).exec();
                isFrozen = true;
            } catch (InternalServerErrorException e) {
                if (!String.valueOf(e.getMessage()).contains("unable to freeze")) {
                    throw e;
                }
                LockSupport.parkNanos(FREEZE_PAUSE_NANOS);
            }
        }
        return isFrozen;
    }

    void unpause(String name) {
        docker.unpauseContainerCmd(name).exec();
    }

    void disconnect(String name, String network) {
        docker.disconnectFromNetworkCmd()
                .withContainerId(name)
                .withNetworkId(network)
                .withForce(true)
                .exec();
    }

    void connect(String name, String network, String alias) {
        docker.connectToNetworkCmd()
                .withContainerId(name)
                .withNetworkId(network)
                .withContainerNetwork(new ContainerNetwork().withAliases(alias))
                .exec();
    }

    /** Limits a container to a fraction of one CPU. */
    void limitCpu(String name, double processors) {
        docker.updateContainerCmd(name)
                .withCpuPeriod(PERIOD_MICROS)
                .withCpuQuota((long) (processors * PERIOD_MICROS))
                .exec();
    }

    void unlimitCpu(String name) {
        docker.updateContainerCmd(name).withCpuQuota(NO_LIMIT).exec();
    }

    boolean isRunning(String name) {
        return Boolean.TRUE.equals(inspect(name).getState().getRunning());
    }

    /** Returns the host's id of the container's first process, or 0 if it is not running. */
    long pid(String name) {
        Long pid = inspect(name).getState().getPidLong();
        return pid == null ? 0 : pid;
    }

    /** Returns the container's address on a network, or an empty string if it has none. */
    String address(String name, String network) {
        ContainerNetwork found =
                inspect(name).getNetworkSettings().getNetworks().get(network);
        String address = found == null ? null : found.getIpAddress();
        return address == null ? "" : address;
    }

    private InspectContainerResponse inspect(String name) {
        return docker.inspectContainerCmd(name).exec();
    }

    /** Writes a container's output so far to a file. */
    void writeLog(String name, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            ResultCallback.Adapter<Frame> writer = new ResultCallback.Adapter<>() {
                @Override
                public void onNext(Frame frame) {
                    try {
                        out.write(frame.getPayload());
                    } catch (IOException e) {
                        throw new UncheckedIOException("cannot write " + file, e);
                    }
                }
            };
            docker.logContainerCmd(name)
                    .withStdOut(true)
                    .withStdErr(true)
                    .exec(writer)
                    .awaitCompletion(LOG_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the log of " + name + " was read", e);
        }
    }

    /** Removes a container if it exists, even if it is running. */
    void remove(String name) {
        try {
            docker.removeContainerCmd(name)
                    .withForce(true)
                    .withRemoveVolumes(true)
                    .exec();
        } catch (com.github.dockerjava.api.exception.NotFoundException e) {
            return; // Already removed.
        }
    }

    /** Returns why Docker is unreachable, or an empty string if it is reachable. */
    static String unavailableReason() {
        try (DockerEngine engine = new DockerEngine()) {
            String unused = engine.version();
            return "";
        } catch (IOException | DockerException e) {
            return String.valueOf(e.getMessage());
        } catch (RuntimeException e) {
            return e.toString(); // The transport wraps socket errors.
        }
    }

    @Override
    public void close() throws IOException {
        docker.close();
    }
}
