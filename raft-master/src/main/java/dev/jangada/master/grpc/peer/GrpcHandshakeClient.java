package dev.jangada.master.grpc.peer;

import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.replication.HandshakeClient;
import dev.jangada.master.replication.PeerHandshake;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.SingleResponse;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.HandshakeMessage;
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

/**
 * Exchanges handshakes with other masters over their API ports, both before this master joins the group and while it
 * runs. Thread-safe.
 */
public final class GrpcHandshakeClient implements HandshakeClient, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcHandshakeClient.class);
    /**
     * A closed port fails immediately, so this can be generous. With a short timeout, a master with an old disk could
     * miss the answer of a busy peer that remembers it, and start.
     */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();
    private final Security security;

    public GrpcHandshakeClient(Security security) {
        this.security = security;
    }

    @Override
    public List<PeerHandshake> handshake(PeerHandshake self, Collection<String> addresses) {
        HandshakeMessage message = PeerHandshakeCodec.encode(self);
        List<CompletableFuture<HandshakeMessage>> calls = new ArrayList<>();
        for (String address : addresses) {
            ManagedChannel channel = channel(address);
            // A master that was down for long may have just returned.
            channel.resetConnectBackoff();
            calls.add(SingleResponse.of(answer -> PeerGrpc.newStub(channel)
                    .withDeadlineAfter(HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .handshake(message, answer)));
        }
        List<PeerHandshake> answers = new ArrayList<>();
        for (CompletableFuture<HandshakeMessage> call : calls) {
            try {
                answers.add(PeerHandshakeCodec.decode(call.get(HANDSHAKE_TIMEOUT.toSeconds() + 1, TimeUnit.SECONDS)));
            } catch (ExecutionException | TimeoutException e) {
                LOG.debug("a master did not respond to the handshake: {}", e.toString());
            } catch (MalformedMessageException e) {
                LOG.warn("a master sent a malformed handshake: {}", e.getMessage());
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
                        NettyChannelBuilder.forTarget(HostPort.target(target)).idleTimeout(5, TimeUnit.MINUTES),
                        security));
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
