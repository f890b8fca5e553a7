package dev.jangada.cli.doctor;

import dev.jangada.cli.doctor.Finding.Check;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.v1.Reachability;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Collects attempts to reach the ports of masters, and reports one finding for each cause of failure. Not thread-safe.
 */
final class ConnectionChecks {
    static final String THIS_HOST = "this host";

    /** The ports of a master. */
    enum Port {
        RAFT("Raft"),
        API("API"),
        HTTP("console");

        private final String label;

        Port(String label) {
            this.label = label;
        }
    }

    private record Attempt(String from, Port port, HostPort to, Reachability result) {}

    private record Cause(String host, Reachability result) {}

    private final List<Attempt> attempts = new ArrayList<>();

    /** Records an attempt by {@code from}, which is the id of a master or {@link #THIS_HOST}. */
    void add(String from, Port port, HostPort to, Reachability result) {
        attempts.add(new Attempt(from, port, to, result));
    }

    /** Whether any master has failed to reach another. */
    boolean hasFailureBetweenMasters() {
        return attempts.stream().anyMatch(each -> !each.from.equals(THIS_HOST) && each.result != Reachability.REACHED);
    }

    List<Finding> findings() {
        Map<Cause, List<Attempt>> failures = attempts.stream()
                .filter(each -> each.result != Reachability.REACHED)
                .collect(Collectors.groupingBy(
                        each -> new Cause(each.to.host(), each.result), LinkedHashMap::new, Collectors.toList()));
        List<Finding> findings = new ArrayList<>();
        failures.forEach((cause, alike) -> findings.add(finding(cause, alike)));
        if (findings.stream().noneMatch(finding -> finding.check() == Check.NAMES)) {
            findings.add(Finding.ok(
                    Check.NAMES, "The names of the masters resolve on " + join(attempts, Attempt::from) + "."));
        }
        if (failures.isEmpty()) {
            Predicate<Attempt> isLocal = each -> each.from.equals(THIS_HOST);
            findings.add(Finding.ok(
                    Check.PORTS,
                    "This host reaches "
                            + ports(attempts.stream().filter(isLocal).toList()) + "."
                            + (attempts.stream().allMatch(isLocal)
                                    ? ""
                                    : " The masters reach each other's Raft and API ports.")));
        }
        return findings;
    }

    private static Finding finding(Cause cause, List<Attempt> alike) {
        String callers = join(alike, Attempt::from);
        String text = "No connection from " + callers + " to " + ports(alike) + ": ";
        Finding finding = switch (cause.result) {
            case UNKNOWN_NAME ->
                Finding.failure(
                        Check.NAMES,
                        "The name " + cause.host + " does not resolve on " + callers + ".",
                        "Add it to DNS or to /etc/hosts there, or correct its spelling in the profile or in --group.");
            case UNTRUSTED_PEER ->
                Finding.failure(
                        Check.CERTIFICATES,
                        text + "one side does not accept the certificate of the other.",
                        "Run 'jangada security show DIR' on both sides. They need certificates of the same CA that are"
                                + " valid by both clocks, and not revoked. Either both use certificates, or"
                                + " neither does.");
            case CONNECTION_REFUSED ->
                Finding.failure(
                        Check.PORTS,
                        text + "the connection is refused.",
                        "Start the master on " + cause.host
                                + ", and read its log if it stops. If it is running, a firewall"
                                + " rejects the connection, or the master listens on another address: set"
                                + " --listen-host 0.0.0.0.");
            case NO_ANSWER ->
                Finding.failure(
                        Check.PORTS,
                        text + "the connection times out.",
                        "Check that " + cause.host + " is up, and open these TCP ports for " + callers
                                + " in every firewall on the way.");
            case CONNECTION_FAILED, REACHED, REACHABILITY_UNSPECIFIED, UNRECOGNIZED ->
                Finding.failure(
                        Check.PORTS,
                        text + "the connection fails, or something other than this master answers.",
                        "Check the address, the route and any proxy on the way, and read the log of the master.");
        };
        // Jobs do not need the console, and its port may be closed on purpose.
        return alike.stream().allMatch(each -> each.port == Port.HTTP)
                ? Finding.warning(finding.check(), finding.text(), finding.remedy())
                : finding;
    }

    private static String ports(List<Attempt> attempts) {
        return join(attempts, each -> each.to + " (" + each.port.label + ")");
    }

    private static String join(List<Attempt> attempts, Function<Attempt, String> name) {
        return attempts.stream().map(name).distinct().collect(Collectors.joining(", "));
    }
}
