package dev.jangada.security;

import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The access control table for all ports: the roles that may make each call.
 *
 * <p>A master refuses to start if one of its methods has no rule. An HTTP route uses the rule of the method that it
 * calls. docs/security.md shows the table, and a test keeps the two equal.
 */
public final class Access {
    /** Fetching a segment from a worker's data port. A caller may fetch only segments of its own job. */
    public static final String FETCH = "data/Fetch";

    /** Replication between masters. No other call is allowed on the Raft port. */
    public static final String RAFT = "raft/RaftServerProtocolService";

    /** Scraping a master's metrics. */
    public static final String METRICS = "http/metrics";

    /** Reading server-sent events. */
    public static final String STREAM = "http/stream";

    private static final Map<String, Set<Role>> TABLE = new LinkedHashMap<>();

    static {
        allow(
                EnumSet.of(Role.VIEW, Role.SUBMIT, Role.OPERATE, Role.MASTER),
                "Client/GetStatus",
                "Client/ListEvents",
                "Client/ListMasters",
                "Client/ListWorkers",
                "Client/GetMetricHistory",
                METRICS,
                STREAM);
        allow(
                EnumSet.of(Role.VIEW, Role.SUBMIT, Role.OPERATE),
                "Client/ListJobs",
                "Client/GetJob",
                "Client/WatchJob",
                "Client/ExplainJob",
                "Client/ListAttempts",
                "Client/GetJobGraph",
                "Client/ListSteps",
                "Client/GetStep",
                "Client/GetCaller",
                "Client/ListGrants",
                "Client/GetUsage");
        allow(
                EnumSet.of(Role.SUBMIT, Role.OPERATE),
                "Client/SubmitJob",
                "Client/FindJob",
                "Client/FindMissingArtifacts",
                "Client/UploadArtifact",
                "Client/ListUploads",
                "Client/RemoveUploads",
                "Client/QueryStorage",
                "Client/CancelJob",
                "Client/PauseJob",
                "Client/SetJobPriority",
                "Client/ResumeJob",
                "Client/RerunJob",
                "Client/CheckRerun",
                "Client/GetJobLogs",
                "Client/GetProfile",
                "Client/GetThreadDump",
                "Client/PreviewOutput",
                "Client/ListDataSets",
                "Client/PreviewDataSet");
        allow(
                EnumSet.of(Role.OPERATE),
                "Client/DrainWorker",
                "Client/ResumeWorker",
                "Client/TransferLeadership",
                "Client/ChangeMasters",
                "Client/DownloadBackup",
                "Client/ChangeGrant",
                "Client/Revoke");
        allow(EnumSet.of(Role.WORKER), "Worker/Session", "Worker/MeasureLink");
        allow(EnumSet.of(Role.WORKER, Role.MASTER), "Worker/FetchArtifact");
        allow(
                EnumSet.of(Role.MASTER),
                "Peer/Describe",
                "Peer/Handshake",
                "Peer/FindMissingArtifacts",
                "Peer/StoreArtifact",
                "Peer/RemoveArtifacts",
                "Peer/GetSamples",
                RAFT);
        allow(EnumSet.of(Role.JOB), FETCH);
    }

    private Access() {}

    private static void allow(Set<Role> roles, String... calls) {
        for (String call : calls) {
            TABLE.put(call, Collections.unmodifiableSet(roles));
        }
    }

    /** Returns the allowed roles for each call. */
    public static Map<String, Set<Role>> table() {
        return Collections.unmodifiableMap(TABLE);
    }

    /** Returns the reason why {@code caller} may not make {@code call}, or empty if it may. */
    public static Optional<String> refusal(Identity caller, String call) {
        Set<Role> roles = TABLE.getOrDefault(call, Set.of());
        return roles.contains(caller.role())
                ? Optional.empty()
                : Optional.of(caller + " has the role " + caller.role().word() + " and may not call " + call
                        + ": that requires a certificate with the role "
                        + roles.stream().map(Role::word).collect(Collectors.joining(" or ")));
    }
}
