package dev.jangada.master;

import dev.jangada.core.LogFormat;
import dev.jangada.master.leader.LeaderSettings;
import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.ratis.config.SnapshotInterval;
import dev.jangada.master.ratis.config.StartMode;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.protocol.HostPort;
import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a master.
 *
 * @param clusterId the cluster's id, or null to read it from the directory, which must then be initialized
 * @param self this master, with the {@code host:port} addresses at which others reach it. An empty {@code httpAddress}
 *     disables the console. Port 0 selects a free port, and is allowed only in a group of one.
 * @param founders the initial members of a new group, including this master; empty for a group of one or an initialized
 *     directory
 * @param directory the data directory, which is created if necessary
 * @param mode the action to take if the directory is empty
 * @param bindHost the address that all ports listen on, such as {@code 0.0.0.0}, or null for the hosts in {@code self}
 * @param security how this master and its callers authenticate each other
 * @param leader the timeouts and limits of the leader
 * @param snapshots the snapshot interval, or null for the default that suits the group's size
 * @param logFormat the newest log format to agree to; a value below {@link LogFormat#latest} keeps a downgrade possible
 * @param fatal ends the master after an unrecoverable error
 * @param warehouse the warehouse (the location of named data sets) that is advertised to clients; may be empty
 * @param otlpEndpoint the URL of an OTLP/HTTP trace collector; empty to disable tracing
 * @param restartCommand the command suggested to operators for a stopped process, with {@code {}} for its id; may be
 *     empty
 */
public record MasterConfiguration(
        @Nullable String clusterId,
        MasterAddress self,
        List<MasterAddress> founders,
        Path directory,
        StartMode mode,
        @Nullable String bindHost,
        Security security,
        LeaderSettings leader,
        @Nullable SnapshotInterval snapshots,
        int logFormat,
        FatalErrorHandler fatal,
        String warehouse,
        String otlpEndpoint,
        String restartCommand) {
    public MasterConfiguration {
        founders = List.copyOf(founders);
    }

    /**
     * Returns the configuration of a single master that runs inside another process, on free loopback ports. The
     * cluster is created in {@code directory} if it does not exist.
     *
     * @param fatal must not end the process if the process should outlive the master
     */
    public static MasterConfiguration embedded(Path directory, Security security, FatalErrorHandler fatal) {
        MasterAddress self = new MasterAddress("m1", "127.0.0.1:0", "127.0.0.1:0", "");
        return new MasterConfiguration(
                RatisConfiguration.clusterId("embedded", List.of(self)),
                self,
                List.of(),
                directory,
                StartMode.BOOTSTRAP,
                null,
                security,
                LeaderSettings.DEFAULT,
                null,
                LogFormat.latest(),
                fatal,
                "",
                "",
                "");
    }

    /** Returns a copy with other addresses. */
    public MasterConfiguration at(MasterAddress addresses) {
        return new MasterConfiguration(
                clusterId,
                addresses,
                founders,
                directory,
                mode,
                bindHost,
                security,
                leader,
                snapshots,
                logFormat,
                fatal,
                warehouse,
                otlpEndpoint,
                restartCommand);
    }

    /** Returns the initial members of a new group. */
    List<MasterAddress> group() {
        return founders.isEmpty() ? List.of(self) : founders;
    }

    /** Validates the configuration. The exception lists all problems. */
    void check() throws MasterStartException {
        List<String> problems = problems();
        if (!problems.isEmpty()) {
            throw new MasterStartException(
                    Reason.INVALID_CONFIGURATION,
                    "master " + self.id() + " cannot start: " + String.join("; ", problems));
        }
    }

    /** Returns the configuration errors, each with advice. The list is empty if the configuration is valid. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        checkAddress("raft address", self.raftAddress(), problems);
        checkAddress("api address", self.apiAddress(), problems);
        if (!self.httpAddress().isEmpty()) {
            checkAddress("http address", self.httpAddress(), problems);
        }
        if (mode == StartMode.BOOTSTRAP && clusterId == null) {
            problems.add("a new cluster needs an id: give a cluster id");
        }
        if (mode == StartMode.BOOTSTRAP
                && group().stream().noneMatch(master -> master.id().equals(self.id()))) {
            problems.add("the masters of the new cluster must include this one: add " + self.id() + " to them");
        }
        if (group().size() > 1 && hasFreePort()) {
            problems.add("masters of a group need ports that the others know: give a port other than 0");
        }
        if (!otlpEndpoint.matches("|https?://[A-Za-z0-9\\[][\\w.:\\]/-]*")) {
            problems.add("the OTLP endpoint must be a URL like http://collector:4318");
        }
        security.credentials()
                .map(Credentials::identity)
                .filter(who -> !who.toString().equals("master/" + self.id()))
                .ifPresent(who -> problems.add("its certificate belongs to " + who
                        + ": issue its own with jangada security issue master " + self.id()));
        Set<String> addresses = new HashSet<>();
        // The list of a successor may still have the master whose addresses it takes over.
        for (MasterAddress master : mode == StartMode.BOOTSTRAP ? group() : List.of(self)) {
            for (String address : List.of(master.raftAddress(), master.apiAddress(), master.httpAddress())) {
                if (!address.isEmpty() && !address.endsWith(":0") && !addresses.add(address)) {
                    problems.add("address " + address + " is given twice: every port needs its own");
                }
            }
        }
        return problems;
    }

    RaftTuning tuning() {
        RaftTuning usual =
                founders.isEmpty() ? RaftTuning.single() : RaftTuning.cluster().scaled(leader.scale());
        return snapshots == null ? usual : usual.withSnapshots(snapshots);
    }

    private boolean hasFreePort() {
        return self.raftAddress().endsWith(":0") || self.apiAddress().endsWith(":0");
    }

    private void checkAddress(String what, String address, List<String> problems) {
        try {
            listenAt(address);
        } catch (IllegalArgumentException e) {
            problems.add(what + " " + e.getMessage());
        }
    }

    /** Returns the address at which this process can reach its own API port. */
    public String ownApiAddress() {
        InetSocketAddress api = listenAt(self.apiAddress());
        String host = api.getAddress().isAnyLocalAddress()
                ? "127.0.0.1"
                : api.getAddress().getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + api.getPort();
    }

    /** Returns the socket address to listen on for the advertised {@code address}. */
    public InetSocketAddress listenAt(String address) {
        HostPort parsed = HostPort.parseListening(address);
        return new InetSocketAddress(bindHost != null ? bindHost : parsed.host(), parsed.port());
    }

    /** Returns the newest log format that this release supports. */
    public static int latestLogFormat() {
        return LogFormat.latest();
    }
}
