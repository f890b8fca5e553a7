package dev.jangada.console.http;

import com.google.protobuf.Message;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.InProcessTransport;
import dev.jangada.protocol.MessageHeaders;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.RequestHeader;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.security.Identity;
import dev.jangada.security.Security;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.net.ConnectException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Executes HTTP API requests as gRPC calls to the leader, like any other client. If there is no leader, reads fall back
 * to any master. It does not wait for an election, because the console polls. Thread-safe.
 */
public final class ApiClient implements AutoCloseable {
    /** Longer than the leader's own timeout for reaching a quorum. */
    private static final long TIMEOUT_MILLIS = 4_000;

    /** Longer than the leader waits for the answer of a worker. */
    private static final long WORKER_TIMEOUT_MILLIS = 13_000;

    private static final Set<String> ASKS_WORKERS =
            Set.of("PreviewOutput", "ListDataSets", "PreviewDataSet", "GetJobLogs", "GetProfile", "GetThreadDump");
    private static final int ANSWER_BYTES = 64 << 20;
    private static final long POLL_MILLIS = 100;

    private final List<String> masters;
    private final Security security;
    private final Predicate<String> isResponsive;
    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();

    /** The address of the last known leader, followed by the masters that it listed. */
    private volatile List<String> learned = List.of();

    /** Creates a client that starts with the API addresses {@code masters} and learns others from their responses. */
    public ApiClient(List<String> masters, Security security) {
        this(masters, security, address -> true);
    }

    /**
     * Creates a client that calls only the addresses that {@code isWorthAsking} accepts, and abandons a read when that
     * changes. An isolated master can then respond from its own state without waiting for timeouts.
     */
    public ApiClient(List<String> masters, Security security, Predicate<String> isResponsive) {
        this.security = security;
        this.masters = masters;
        this.isResponsive = isResponsive;
    }

    /**
     * Makes a call, on behalf of {@code person} if present.
     *
     * @throws StatusRuntimeException if the call is refused or no master responds
     */
    <Q extends Message, A extends Message> A call(
            MethodDescriptor<Q, A> method, Message request, boolean onlyReads, Optional<Identity> person) {
        Metadata behalf = new Metadata();
        person.ifPresent(who -> behalf.put(Authorization.ON_BEHALF, who.issuedMillis() + " " + who.uri()));
        Set<String> candidates = new LinkedHashSet<>(learned);
        candidates.addAll(masters);
        List<String> followers = new ArrayList<>();
        boolean mayHaveTakenEffect = false;
        StatusRuntimeException last = Status.UNAVAILABLE.asRuntimeException();
        Deque<String> unasked = new ArrayDeque<>(candidates);
        while (!unasked.isEmpty()) {
            String address = unasked.removeFirst();
            if (!isResponsive.test(address)) {
                candidates.remove(address); // Another master may still name it as the leader.
                continue;
            }
            try {
                A answer = ask(address, behalf, method, request, onlyReads);
                learn(address, answer);
                return answer;
            } catch (StatusRuntimeException e) {
                Optional<ErrorDetail> why = Errors.detailOf(e);
                mayHaveTakenEffect |=
                        why.map(ErrorDetail::getOutcomeUnknown).orElse(!(e.getCause() instanceof ConnectException));
                if (why.isEmpty()) {
                    continue; // this master is unreachable
                } else if (why.get().getCode() != ErrorCode.NOT_LEADER
                        && why.get().getCode() != ErrorCode.NOT_READY) {
                    throw e;
                }
                last = e;
                followers.add(address);
                String hint = why.get().getLeaderAddress();
                if (!hint.isEmpty() && (candidates.add(hint) || unasked.remove(hint))) {
                    unasked.addFirst(hint);
                }
            }
        }
        if (!onlyReads && mayHaveTakenEffect) {
            throw Errors.exception(
                    ErrorCode.NOT_READY,
                    "no leader answered in time, and the request may have taken effect: look at the job or the worker,"
                            + " or repeat the request with the same token");
        }
        if (!onlyReads || followers.isEmpty()) {
            throw last;
        }
        return ask(
                followers.get(0),
                behalf,
                method,
                MessageHeaders.with(
                        request, RequestHeader.newBuilder().setAnyMaster(true).build()),
                true);
    }

    private void learn(String address, Message answer) {
        ResponseHeader header = MessageHeaders.of(answer);
        if (header.getMasterAddressesCount() > 0) {
            learned = Stream.concat(Stream.of(address), header.getMasterAddressesList().stream())
                    .toList();
        }
    }

    private <Q extends Message, A> A ask(
            String address, Metadata headers, MethodDescriptor<Q, A> method, Message request, boolean onlyReads) {
        ManagedChannel channel = channels.computeIfAbsent(
                address,
                target -> InProcessTransport.serves(target)
                        ? InProcessTransport.open(target, security)
                        : Transport.open(
                                NettyChannelBuilder.forTarget(HostPort.target(target))
                                        .disableServiceConfigLookUp()
                                        .maxInboundMessageSize(ANSWER_BYTES),
                                security));
        channel.resetConnectBackoff();
        Future<A> answer = ClientCalls.futureUnaryCall(
                ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers))
                        .newCall(
                                method,
                                CallOptions.DEFAULT.withDeadlineAfter(timeoutMillis(method), TimeUnit.MILLISECONDS)),
                method.parseRequest(request.toByteString().newInput()));
        try {
            return await(answer, () -> !onlyReads || isResponsive.test(address));
        } finally {
            answer.cancel(true);
        }
    }

    private static long timeoutMillis(MethodDescriptor<?, ?> method) {
        return ASKS_WORKERS.contains(method.getBareMethodName()) ? WORKER_TIMEOUT_MILLIS : TIMEOUT_MILLIS;
    }

    /** The deadline of the call bounds the wait. */
    private static <A> A await(Future<A> answer, BooleanSupplier isWanted) {
        while (true) {
            try {
                return answer.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (!isWanted.getAsBoolean()) {
                    throw Status.UNAVAILABLE.withCause(e).asRuntimeException();
                }
            } catch (ExecutionException e) {
                throw Status.fromThrowable(e).asRuntimeException(Status.trailersFromThrowable(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw Status.CANCELLED.withCause(e).asRuntimeException();
            }
        }
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
