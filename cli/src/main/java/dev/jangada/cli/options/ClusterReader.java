package dev.jangada.cli.options;

import com.google.protobuf.Message;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.MessageHeaders;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.GetStatusRequest;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.ListJobsResponse;
import dev.jangada.protocol.v1.ListWorkersRequest;
import dev.jangada.protocol.v1.ListWorkersResponse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.protocol.v1.Severity;
import dev.jangada.protocol.v1.StatusResponse;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Queries a cluster on behalf of read-only commands. If there is no leader, any master may answer, and a warning on
 * stderr gives the age of its state. Not thread-safe.
 */
public final class ClusterReader implements AutoCloseable {
    private static final Duration DIRECT_TIMEOUT = Duration.ofMillis(1_500);

    private final Terminal terminal;
    private final MasterClient client;
    private boolean isStale;

    public ClusterReader(Terminal terminal, ClusterOptions options) {
        this.terminal = terminal;
        this.client = options.client(terminal);
    }

    public <Q extends Message, A extends Message> A read(MethodDescriptor<Q, A> method, Q request) {
        A answer = client.query(method, request);
        ResponseHeader header = MessageHeaders.of(answer);
        if (header.getAsOfMillis() > 0 && !isStale) {
            terminal.printMessage("no leader responded, so this information may be stale; it was last updated at "
                    + Format.dateTime(Instant.ofEpochMilli(header.getAsOfMillis())));
        }
        isStale = header.getAsOfMillis() > 0;
        return answer;
    }

    /** Returns the cluster status. If no master responds, the result has severity {@code DOWN}. */
    public StatusResponse status() {
        return status(GetStatusRequest.getDefaultInstance());
    }

    /**
     * Returns the cluster status after directly calling each master that is reported as unreachable. This distinguishes
     * a network partition from a stopped master.
     */
    public StatusResponse verifiedStatus() {
        StatusResponse status = status();
        String reached = status.getMastersList().stream()
                .filter(master -> master.getRole().equals("UNREACHABLE") && answers(master))
                .map(MasterInfo::getId)
                .collect(Collectors.joining(","));
        return reached.isEmpty()
                ? status
                : status(
                        GetStatusRequest.newBuilder().setReachedMasters(reached).build());
    }

    private boolean answers(MasterInfo master) {
        try {
            return client.askOnce(
                            HostPort.parse(master.getApiAddress()),
                            ClientGrpc.getListWorkersMethod(), // Needs no call to another master.
                            ListWorkersRequest.getDefaultInstance(),
                            DIRECT_TIMEOUT)
                    .getHeader()
                    .getMaster()
                    .equals(master.getId());
        } catch (StatusRuntimeException | IllegalArgumentException e) {
            return false; // The status already reports this master as unreachable.
        }
    }

    private StatusResponse status(GetStatusRequest request) {
        try {
            return read(ClientGrpc.getGetStatusMethod(), request);
        } catch (NoLeaderException e) {
            Problem noLeader = Problem.newBuilder()
                    .setSeverity(Severity.DOWN)
                    .setKind("NO_LEADER")
                    .setMessage("No master responds to this client.")
                    .setRemedy(e.getMessage() + ".")
                    .build();
            return StatusResponse.newBuilder()
                    .setSummary(noLeader)
                    .addProblems(noLeader)
                    .build();
        }
    }

    /** Lists jobs, fetching pages until the limit of {@code request} is reached. A limit of 0 means all jobs. */
    public List<JobInfo> jobs(ListJobsRequest.Builder request) {
        int limit = request.getLimit() == 0 ? Integer.MAX_VALUE : request.getLimit();
        List<JobInfo> jobs = new ArrayList<>();
        do {
            ListJobsResponse page = read(
                    ClientGrpc.getListJobsMethod(),
                    request.setLimit(limit - jobs.size()).build());
            jobs.addAll(page.getJobsList());
            request.setBefore(page.getNext());
        } while (jobs.size() < limit && !request.getBefore().isEmpty());
        return jobs;
    }

    public JobInfo job(String job) {
        return read(
                        ClientGrpc.getGetJobMethod(),
                        GetJobRequest.newBuilder().setJob(job).build())
                .getJob();
    }

    public ExplainJobResponse explanation(String job) {
        return read(
                ClientGrpc.getExplainJobMethod(),
                GetJobRequest.newBuilder()
                        .setJob(job)
                        .setZone(ZoneId.systemDefault().getId())
                        .build());
    }

    public ListWorkersResponse workers() {
        return read(ClientGrpc.getListWorkersMethod(), ListWorkersRequest.getDefaultInstance());
    }

    /**
     * Calls {@code poll} once a second until it returns true or stdout is closed. After the first successful call, it
     * keeps polling even if all masters are unreachable.
     */
    public void follow(BooleanSupplier poll) throws InterruptedException {
        boolean hasAnswered = false;
        boolean isUnreachable = false;
        while (true) {
            try {
                if (poll.getAsBoolean() || terminal.out().checkError()) {
                    return;
                }
                hasAnswered = true;
                isUnreachable = false;
            } catch (NoLeaderException e) {
                if (!hasAnswered) {
                    throw e;
                } else if (!isUnreachable) {
                    terminal.printMessage("no master is responding; retrying");
                }
                isUnreachable = true;
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
