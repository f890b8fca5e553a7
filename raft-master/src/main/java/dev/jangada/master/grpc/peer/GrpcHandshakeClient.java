package dev.jangada.master.grpc.peer;

import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.replication.HandshakeClient;
import dev.jangada.master.replication.PeerHandshake;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.IntroductionMessage;
import dev.jangada.protocol.v1.PeerGrpc;
import dev.jangada.security.Security;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Greets other masters at their API ports, before this one takes part and while it does. Thread-safe. */
public final class GrpcHandshakeClient implements HandshakeClient, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcHandshakeClient.class);
    /** A port that nobody listens on is noticed at once; a master that is there may be busy, and must be heard. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();
    private final Security security;

    public GrpcHandshakeClient(Security security) {
        this.security = security;
    }

    @Override
    public List<PeerHandshake> handshake(PeerHandshake self, Collection<String> addresses) {
        IntroductionMessage message = PeerHandshakeCodec.encode(self);
        List<CompletableFuture<IntroductionMessage>> calls = new ArrayList<>();
        for (String address : addresses) {
            PeerCalls.Single<IntroductionMessage> answer = new PeerCalls.Single<>();
            ManagedChannel channel = channel(address);
            // A master that was gone for long may be back this moment.
            channel.resetConnectBackoff();
            PeerGrpc.newStub(channel)
                    .withDeadlineAfter(HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .introduce(message, answer);
            calls.add(answer.future);
        }
        List<PeerHandshake> answers = new ArrayList<>();
        for (CompletableFuture<IntroductionMessage> call : calls) {
            try {
                answers.add(PeerHandshakeCodec.decode(call.get(HANDSHAKE_TIMEOUT.toSeconds() + 1, TimeUnit.SECONDS)));
            } catch (ExecutionException | TimeoutException e) {
                LOG.debug("a master does not answer a greeting: {}", e.toString());
            } catch (MalformedMessageException e) {
                LOG.warn("a master answers a greeting with what makes no sense: {}", e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return answers;
            }
        }
        return answers;
    }

    private ManagedChannel channel(String address) {
        return channels.computeIfAbsent(
                address,
                target -> Transport.open(
                        NettyChannelBuilder.forTarget(target).idleTimeout(5, TimeUnit.MINUTES), security));
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
