package dev.jangada.worker.shuffle;

import dev.jangada.protocol.v1.JobCertificate;
import dev.jangada.security.Credentials;
import dev.jangada.security.Identity;
import dev.jangada.security.PemFiles;
import dev.jangada.security.Role;
import dev.jangada.security.Tls;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** Secures shuffle connections with the job's current certificate, if it has one. Thread-safe. */
public final class ShuffleClientTls {
    /** Uses no TLS, for a cluster without certificates. */
    public static final ShuffleClientTls NONE = new ShuffleClientTls(JobCertificate::getDefaultInstance);

    private final Supplier<JobCertificate> certificate;
    private final @Nullable Credentials worker;
    private @Nullable Loaded loaded;

    private record Loaded(String chain, Credentials credentials, SSLContext context) {}

    public ShuffleClientTls(Supplier<JobCertificate> certificate) {
        this(certificate, null);
    }

    private ShuffleClientTls(Supplier<JobCertificate> certificate, @Nullable Credentials worker) {
        this.certificate = certificate;
        this.worker = worker;
    }

    /** Returns an instance for link probes, which belong to no job and present the worker's own certificate. */
    static ShuffleClientTls of(Credentials worker) {
        return new ShuffleClientTls(JobCertificate::getDefaultInstance, worker);
    }

    private synchronized Loaded load(JobCertificate now) {
        if (loaded == null || !loaded.chain.equals(now.getChain())) {
            Credentials credentials = worker != null
                    ? worker
                    : Credentials.of(new PemFiles(now.getAuthorities(), now.getChain(), now.getKey()));
            loaded = new Loaded(now.getChain(), credentials, Tls.client(credentials, Role.WORKER));
        }
        return loaded;
    }

    /**
     * Performs the TLS handshake and checks that the peer is {@code holder}. Returns {@code plain} if there is no
     * certificate.
     */
    Socket secure(Socket plain, String holder, FetchTimeout fetchTimeout) throws IOException {
        JobCertificate now = certificate.get();
        if (worker == null && now.getChain().isEmpty()) {
            return plain;
        }
        Loaded own = load(now);
        SSLSocket socket = (SSLSocket) own.context
                .getSocketFactory()
                .createSocket(plain, plain.getInetAddress().getHostAddress(), plain.getPort(), true);
        socket.setEnabledProtocols(new String[] {Tls.VERSION});
        fetchTimeout.await(() -> {
            socket.startHandshake();
            return 0;
        });
        try {
            Identity peer = own.credentials.verify(socket.getSession());
            if (!peer.isWorker(holder)) {
                throw new CertificateException(peer + " answers there, not worker " + holder);
            }
            return socket;
        } catch (CertificateException e) {
            forget(); // The TLS session may predate a certificate renewal.
            throw new IOException(e.getMessage(), e);
        }
    }

    private synchronized void forget() {
        loaded = null;
    }
}
