package dev.jangada.cli.doctor;

import dev.jangada.cli.doctor.ConnectionChecks.Port;
import dev.jangada.cli.doctor.Finding.Check;
import dev.jangada.cli.doctor.NodeReport.ClockOffset;
import dev.jangada.client.JangadaException;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.PortCheck;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetStatusRequest;
import dev.jangada.protocol.v1.ListMastersRequest;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.ListWorkersRequest;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Reachability;
import dev.jangada.protocol.v1.Severity;
import dev.jangada.protocol.v1.StatusResponse;
import dev.jangada.protocol.v1.WorkerInfo;
import dev.jangada.security.Credentials;
import dev.jangada.security.CredentialsException;
import dev.jangada.security.Security;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Runs the checks of {@code jangada doctor} from this host. It calls every master directly, so it also works without a
 * leader. Use an instance once, from one thread.
 */
public final class Doctor {
    /** Covers a first TLS handshake on a slow machine, and the master's own checks. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    /** A worker measures once a second, and sends the result with its next heartbeat. */
    private static final long MAX_METRICS_AGE_MILLIS = 3_000;

    private static final int MAX_WORKERS_NAMED = 20;

    private final MasterClient client;
    private final List<Finding> findings = new ArrayList<>();
    private final ConnectionChecks connections = new ConnectionChecks();
    private final List<NodeReport> nodes = new ArrayList<>();
    private final Set<HostPort> asked = new HashSet<>();
    private final Set<String> answered = new TreeSet<>();
    private final Map<String, MasterInfo> members = new LinkedHashMap<>();
    private final Set<String> warehouses = new TreeSet<>();
    private boolean isForbidden;

    /** Creates a doctor. The caller remains responsible for closing {@code client}. */
    public Doctor(MasterClient client) {
        this.client = client;
    }

    /**
     * Runs all checks. The result has at least one finding for every {@link Check}.
     *
     * @param paths directories that all workers should share, in addition to the warehouse
     */
    public List<Finding> examine(List<String> paths) {
        checkOwnCertificate();
        client.masters().addresses().forEach(this::ask);
        for (MasterInfo member : List.copyOf(members.values())) {
            if (!answered.contains(member.getId())) {
                ask(HostPort.parse(member.getApiAddress()));
            }
            if (!member.getHttpAddress().isEmpty()) {
                HostPort console = HostPort.parse(member.getHttpAddress());
                connections.add(ConnectionChecks.THIS_HOST, Port.HTTP, console, connect(console));
            }
        }
        findings.addAll(connections.findings());
        if (!answered.isEmpty()) {
            checkCluster(paths);
            findings.addAll(NodeChecks.certificates(nodes));
            findings.addAll(NodeChecks.clocks(nodes));
            findings.addAll(NodeChecks.disks(nodes));
        }
        for (Check check : Check.values()) {
            if (findings.stream().noneMatch(finding -> finding.check() == check)) {
                findings.add(Finding.skipped(
                        check,
                        isForbidden
                                ? "This check needs the profile of a user."
                                : "This check is possible once the failures are fixed."));
            }
        }
        findings.sort(Comparator.comparing(Finding::check));
        return findings;
    }

    private void checkOwnCertificate() {
        Optional<Credentials> own = client.masters().security().credentials();
        String remedy = "Check the clock of this host. If it is right, issue new files with 'jangada security issue'.";
        try {
            own.flatMap(credentials -> credentials.checked().warning())
                    .ifPresent(warning -> findings.add(Finding.warning(Check.CERTIFICATES, warning, remedy)));
        } catch (CredentialsException e) {
            findings.add(Finding.failure(Check.CERTIFICATES, "On this host, " + e.getMessage() + ".", remedy));
        }
    }

    private static Reachability connect(HostPort address) {
        return PortCheck.connect(address.toString()).join();
    }

    private void ask(HostPort address) {
        if (!asked.add(address)) {
            return;
        }
        Reachability result = connect(address);
        if (result == Reachability.REACHED) {
            try {
                long before = System.currentTimeMillis();
                ListMastersResponse answer = client.askOnce(
                        address,
                        ClientGrpc.getListMastersMethod(),
                        ListMastersRequest.newBuilder().setCheckPorts(true).build(),
                        CALL_TIMEOUT);
                record(answer, before, System.currentTimeMillis());
            } catch (StatusRuntimeException e) {
                result = classify(address, e);
            }
        }
        connections.add(ConnectionChecks.THIS_HOST, Port.API, address, result);
    }

    /** A master that refuses the role of a certificate, such as a worker's, has verified that certificate. */
    private Reachability classify(HostPort address, StatusRuntimeException failure) {
        if (failure.getStatus().getCode() != Status.Code.PERMISSION_DENIED) {
            return PortCheck.classify(failure);
        }
        isForbidden = true;
        findings.add(Finding.ok(Check.CERTIFICATES, address + " and this host accept each other's certificates."));
        return Reachability.REACHED;
    }

    private void record(ListMastersResponse answer, long beforeMillis, long afterMillis) {
        String id = answer.getHeader().getMaster();
        Map<String, MasterInfo> group = new LinkedHashMap<>();
        answer.getMastersList().forEach(master -> group.put(master.getId(), master));
        MasterInfo self = group.get(id);
        if (self == null || !answered.add(id)) {
            return;
        }
        group.forEach(members::putIfAbsent);
        warehouses.add(self.getWarehouse());
        nodes.add(new NodeReport(
                "master " + id,
                self.getResources(),
                self.getCertificate(),
                ClockOffset.of(self.getClockMillis(), beforeMillis, afterMillis)));
        for (MasterInfo other : group.values()) {
            answer.getRaftLinksList().stream()
                    .filter(link -> link.getMaster().equals(other.getId()))
                    .forEach(link -> connections.add(
                            id, Port.RAFT, HostPort.parse(other.getRaftAddress()), link.getReachability()));
            self.getLinksList().stream()
                    .filter(link -> link.getMaster().equals(other.getId()))
                    .forEach(link -> connections.add(
                            id, Port.API, HostPort.parse(other.getApiAddress()), link.getReachability()));
        }
    }

    private void checkCluster(List<String> paths) {
        if (client.masters().security().credentials().isEmpty()) {
            findings.add(Finding.warning(
                    Check.CERTIFICATES, Security.NONE_WARNING, "Issue certificates, as docs/security.md describes."));
        }
        try {
            StatusResponse status = client.query(
                    ClientGrpc.getGetStatusMethod(),
                    GetStatusRequest.newBuilder()
                            .setReachedMasters(String.join(",", answered))
                            .build());
            checkStatus(status);
            if (!status.getHeader().getStale()) {
                PathChecks storage = new PathChecks(
                        request -> client.ask(ClientGrpc.getQueryStorageMethod(), request), readWorkers());
                findings.addAll(storage.all(warehouses, paths));
            }
        } catch (JangadaException e) {
            findings.add(Finding.failure(
                    Check.CLUSTER,
                    "The cluster did not answer: " + e.getMessage() + ".",
                    "Fix the other failures, read the logs of the masters, and run this command again."));
        }
    }

    /** Reports the leader's problems that no other check covers, such as broken links between workers. */
    private void checkStatus(StatusResponse status) {
        List<Problem> problems = status.getProblemsList().stream()
                .filter(problem -> problem.getSeverityValue() >= Severity.DEGRADED_VALUE)
                .toList();
        for (Problem problem : problems) {
            boolean isReported = switch (problem.getKind()) {
                case "DISK_FULL", "CERTIFICATE_EXPIRING", "CLOCK_WRONG" ->
                    !status.getHeader().getStale();
                case "MASTER_UNREACHABLE", "MASTERS_PARTITIONED" -> connections.hasFailureBetweenMasters();
                default -> false;
            };
            if (!isReported) {
                Check check = problem.getKind().equals("LINK_DOWN") ? Check.PORTS : Check.CLUSTER;
                findings.add(Finding.failure(check, problem.getMessage(), remedy(problem)));
            }
        }
        if (findings.stream().noneMatch(finding -> finding.check() == Check.CLUSTER)) {
            findings.add(
                    Finding.ok(Check.CLUSTER, "Master " + status.getHeader().getLeaderId() + " is the leader."));
        }
        status.getWarningsList().stream()
                .filter(warning -> !warning.equals(Security.NONE_WARNING))
                .forEach(warning -> findings.add(Finding.warning(
                        Check.CLUSTER, warning, "See 'The code of jobs' in docs/security.md for the sandbox.")));
    }

    private static String remedy(Problem problem) {
        return !problem.getRemedy().endsWith(":") || problem.getCommand().equals("jangada doctor")
                ? problem.getRemedy().replaceFirst(":$", ".")
                : problem.getRemedy() + " " + problem.getCommand();
    }

    /** Records the reports of the connected workers, and returns the ids of the active ones. */
    private List<String> readWorkers() {
        long before = System.currentTimeMillis();
        List<WorkerInfo> workers = client
                .ask(ClientGrpc.getListWorkersMethod(), ListWorkersRequest.getDefaultInstance())
                .getWorkersList()
                .stream()
                .filter(WorkerInfo::getAttached)
                .toList();
        long after = System.currentTimeMillis();
        for (WorkerInfo worker : workers) {
            long earliest = before - worker.getLastHeardMillisAgo() - MAX_METRICS_AGE_MILLIS;
            nodes.add(new NodeReport(
                    "worker " + worker.getId(),
                    worker.getMetrics().getResources(),
                    worker.getMetrics().getCertificate(),
                    ClockOffset.of(worker.getMetrics().getClockMillis(), earliest, after)));
        }
        if (!workers.isEmpty()) {
            findings.add(Finding.ok(
                    Check.CLUSTER,
                    "Connected workers (" + workers.size() + "): "
                            + workers.stream()
                                    .limit(MAX_WORKERS_NAMED)
                                    .map(worker -> worker.getId() + " at "
                                            + worker.getDetails().getAddress())
                                    .collect(Collectors.joining(", "))
                            + (workers.size() > MAX_WORKERS_NAMED ? " and more." : ".")));
        }
        return workers.stream()
                .filter(worker -> worker.getState().equals("ACTIVE"))
                .map(WorkerInfo::getId)
                .toList();
    }
}
