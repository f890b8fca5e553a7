package dev.jangada.cli.options;

import com.google.protobuf.Message;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.address.HostPort;
import dev.jangada.client.internal.rpc.MasterClient;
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

/** Reads a cluster for the commands that only look. Without a leader any master answers, and stderr says how old that is. */
public final class ClusterReader implements AutoCloseable {
    /** Longer than an election takes. */
    private static final Duration ELECTION = Duration.ofSeconds(4);

    private static final Duration DIRECT_TIMEOUT = Duration.ofMillis(1_500);

    private final Terminal terminal;
    private final MasterClient client;
    private boolean isStale;

    public ClusterReader(Terminal terminal, ClusterOptions options) {
        this.terminal = terminal;
        this.client = new MasterClient(options.required(terminal), ELECTION);
    }

    public <Q extends Message, A extends Message> A read(MethodDescriptor<Q, A> method, Q request) {
        A answer = client.query(method, request);
        ResponseHeader header = MessageHeaders.of(answer);
        if (header.getAsOfMillis() > 0 && !isStale) {
            terminal.printMessage("no leader answered, so this may be old: the last change in it is of "
                    + Format.dateTime(Instant.ofEpochMilli(header.getAsOfMillis())));
        }
        isStale = header.getAsOfMillis() > 0;
        return answer;
    }

    /** That no master answers is a status, too. */
    public StatusResponse status() {
        return status(GetStatusRequest.getDefaultInstance());
    }

    /** Returns the status after calling the masters that the cluster cannot reach: they may be running, but cut off. */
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
                            ClientGrpc.getListWorkersMethod(), // A master answers this without calling the others.
                            ListWorkersRequest.getDefaultInstance(),
                            DIRECT_TIMEOUT)
                    .getHeader()
                    .getMaster()
                    .equals(master.getId());
        } catch (StatusRuntimeException | IllegalArgumentException e) {
            return false; // The status says already that it cannot be reached.
        }
    }

    private StatusResponse status(GetStatusRequest request) {
        try {
            return read(ClientGrpc.getGetStatusMethod(), request);
        } catch (NoLeaderException e) {
            Problem silence = Problem.newBuilder()
                    .setSeverity(Severity.DOWN)
                    .setKind("NO_LEADER")
                    .setSentence("No master answers this client.")
                    .setRemedy(e.getMessage() + ".")
                    .build();
            return StatusResponse.newBuilder()
                    .setVerdict(silence)
                    .addProblems(silence)
                    .build();
        }
    }

    /** As many pages as it takes for the limit of {@code request}; 0 is none. */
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

    /** Looks each second until {@code look} says that it was the last, or nobody reads stdout; outlasts masters that are all away. */
    public void follow(BooleanSupplier look) throws InterruptedException {
        boolean hasAnswered = false;
        boolean isAway = false;
        while (true) {
            try {
                if (look.getAsBoolean() || terminal.out().checkError()) {
                    return;
                }
                hasAnswered = true;
                isAway = false;
            } catch (NoLeaderException e) {
                if (!hasAnswered) {
                    throw e;
                } else if (!isAway) {
                    terminal.printMessage("no master answers; this goes on when one does");
                }
                isAway = true;
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
