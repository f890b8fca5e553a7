package dev.jangada.protocol;

import dev.jangada.security.Security;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.ServerBuilder;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.MetadataUtils;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Connects to a master in the same JVM, without a port and without Netty. No other process can reach such a master.
 * Thread-safe.
 */
public final class InProcessTransport {
    /** No name in this domain resolves (RFC 2606). */
    private static final String DOMAIN = ".in-process.invalid";

    private static final String SUFFIX = DOMAIN + ":1";
    private static final AtomicLong NUMBERS = new AtomicLong();

    private InProcessTransport() {}

    /** Returns a new address of the form {@code host:port}. */
    public static String newAddress() {
        return "m" + NUMBERS.incrementAndGet() + SUFFIX;
    }

    /** Returns whether an address is one of {@link #newAddress}. */
    public static boolean serves(String address) {
        return address.endsWith(SUFFIX);
    }

    /** Returns the builder of the server at an address. */
    public static ServerBuilder<?> server(String address) {
        return InProcessServerBuilder.forName(address);
    }

    /** Builds a channel to the server at an address. It shows the secret of the cluster, if there is one. */
    public static ManagedChannel open(String address, Security security) {
        Metadata secret = new Metadata();
        if (!security.secret().isEmpty()) {
            secret.put(Transport.SECRET, security.secret());
        }
        return InProcessChannelBuilder.forName(address)
                .disableRetry()
                .intercept(MetadataUtils.newAttachHeadersInterceptor(secret))
                .build();
    }
}
