package dev.jangada.console.view.diagnosis;

import dev.jangada.console.view.Problems;
import dev.jangada.core.LogFormat;
import dev.jangada.core.WorkerId;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.policy.Protection;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import dev.jangada.master.grpc.service.GrantCalls;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.CertificateInfo;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.WorkerMetrics;
import dev.jangada.security.Security;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reports certificates that expire soon, and insecure configurations. */
final class SecurityProblems {
    private SecurityProblems() {}

    static List<Problem> problems(ClusterState state, SoftState soft, List<MasterInfo> masters) {
        Map<String, CertificateInfo> all = new LinkedHashMap<>();
        masters.forEach(master -> all.put("master/" + master.getId(), master.getCertificate()));
        state.workers()
                .forEach(worker -> soft.metrics(worker.id())
                        .ifPresent(told -> all.put("worker/" + worker.id(), told.getCertificate())));
        return all.entrySet().stream()
                .filter(each -> !each.getValue().getWarning().isEmpty())
                .map(each -> expiring(each.getKey(), each.getValue()))
                .toList();
    }

    private static Problem expiring(String subject, CertificateInfo certificate) {
        boolean isOfAuthority = certificate.getAuthorityExpiring();
        return Problems.of(
                        EventKind.CERTIFICATE_EXPIRING,
                        subject,
                        certificate.getWarning(),
                        "Put new files in its --security directory; no restart is needed. On the host that has"
                                + " the CA, run:",
                        "jangada security " + (isOfAuthority ? "rotate add" : "renew") + " --ca DIR")
                .toBuilder()
                .setAction(isOfAuthority ? Problem.Action.ROTATE_AUTHORITY : Problem.Action.ACTION_UNSPECIFIED)
                .setExpiresAtMillis(certificate.getExpiresAtMillis())
                .build();
    }

    static List<String> warnings(ClusterState state, SoftState soft, List<MasterInfo> masters) {
        if (masters.stream().noneMatch(MasterInfo::hasCertificate)) {
            return List.of(Security.NONE_WARNING);
        }
        return Stream.of(
                        unenforced(state, soft),
                        exposed(state, soft, WorkerMetrics::getUnsandboxed, "can read their worker's key and files"),
                        exposed(
                                state,
                                soft,
                                WorkerMetrics::getSharedCredentials,
                                "get their worker's own storage credentials"))
                .flatMap(Function.identity())
                .toList();
    }

    private static Stream<String> unenforced(ClusterState state, SoftState soft) {
        if (state.format() == LogFormat.FIRST) {
            return Stream.of("The cluster is open: " + GrantCalls.NOT_UPGRADED + ".");
        }
        List<String> old = state.workers().stream()
                .map(Worker::id)
                .filter(id -> soft.isAttached(id) && soft.protections().get(id) == Protection.NONE)
                .map(WorkerId::value)
                .toList();
        return old.isEmpty()
                ? Stream.empty()
                : Stream.of("Jobs that need grants wait for other workers than " + Phrases.list(old, old.size())
                        + ", whose release does not enforce grants: upgrade them.");
    }

    private static Stream<String> exposed(
            ClusterState state, SoftState soft, Function<WorkerMetrics, String> reason, String consequence) {
        Map<String, List<String>> exposed = new TreeMap<>();
        state.workers()
                .forEach(worker -> soft.metrics(worker.id())
                        .map(reason)
                        .filter(why -> !why.isEmpty())
                        .ifPresent(why -> exposed.computeIfAbsent(why, first -> new ArrayList<>())
                                .add(worker.id().value())));
        return exposed.entrySet().stream()
                .limit(3)
                .map(each -> "Jobs on "
                        + Phrases.list(each.getValue(), each.getValue().size())
                        + " " + consequence + ": " + each.getKey() + ". Only trusted users may run such jobs.");
    }
}
