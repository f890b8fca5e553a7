package dev.jangada.security;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Creates TLS contexts that always present the current {@link Credentials}. Peers are verified by identity, never by
 * host name. Thread-safe.
 */
public final class Tls {
    /** The only supported protocol version. */
    public static final String VERSION = "TLSv1.3";

    /** The cipher for data ports. It is the fastest once the C2 compiler uses the CPU's AES instructions. */
    public static final String BULK_CIPHER = "TLS_AES_128_GCM_SHA256";

    /**
     * The ciphers for masters and commands. They run without C2, where ChaCha20 reached 46 MB/s and AES-GCM 10 MB/s.
     */
    public static final List<String> CIPHERS = List.of("TLS_CHACHA20_POLY1305_SHA256", BULK_CIPHER);

    /**
     * A session timeout that disables session tickets in the JDK, because it exceeds the seven days of RFC 8446,
     * section 4.6.1. A resumed session would keep its original certificate after a renewal or a CA rotation.
     */
    public static final int NO_RESUMPTION_SECONDS = 604_801;

    private Tls() {}

    /** Returns a client context that accepts only servers with {@code role}. */
    public static SSLContext client(Credentials own, Role role) {
        return context(own, trusting(own, role));
    }

    /**
     * Returns a server context that completes the handshake with any client, so that the server can explain a refusal.
     * The handshake proves only that the client has the key of its certificate. <b>The server must call
     * {@link Credentials#verify} before it does anything.</b>
     */
    public static SSLContext server(Credentials own, boolean resumes) {
        SSLContext context = context(own, new Trust(own, chain -> {}));
        if (!resumes) {
            context.getServerSessionContext().setSessionTimeout(NO_RESUMPTION_SECONDS);
        }
        context.getServerSessionContext().setSessionCacheSize(1_000);
        return context;
    }

    /** Returns a trust manager that accepts only identities of this cluster that have {@code role}. */
    public static TrustManager trusting(Credentials own, Role role) {
        return new Trust(own, chain -> {
            Identity peer = own.ring().verify(List.of(chain), own.clusterDate());
            if (peer.role() != role) {
                throw new CertificateException(peer + " is not a " + role.word() + ": check the address");
            }
        });
    }

    /**
     * Returns a key manager that presents the current certificate, regardless of the issuers that the peer requests.
     */
    public static KeyManager showing(Credentials own) {
        return new Keys(own);
    }

    private static SSLContext context(Credentials own, TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance(VERSION);
            context.init(new KeyManager[] {showing(own)}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK supports TLS 1.3", e);
        }
    }

    private interface PeerCheck {
        void accept(X509Certificate[] chain) throws CertificateException;
    }

    /** This must be an extended trust manager, or the JDK and Netty would add host name verification. */
    private static final class Trust extends X509ExtendedTrustManager {
        private final Credentials own;
        private final PeerCheck check;

        Trust(Credentials own, PeerCheck check) {
            this.own = own;
            this.check = check;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check.accept(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check.accept(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check.accept(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check.accept(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check.accept(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check.accept(chain);
        }

        /** Lists the cluster's CAs, so that browsers do not offer unrelated certificates. */
        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return own.ring().authorities.toArray(X509Certificate[]::new);
        }
    }

    /**
     * Each alias names one version of the files, so that the key and certificate match even if they are renewed during
     * a handshake.
     */
    private static final class Keys extends X509ExtendedKeyManager {
        private final Credentials own;
        private KeyRing latest;
        private KeyRing former;
        private int version;

        Keys(Credentials own) {
            this.own = own;
            this.latest = own.ring();
            this.former = latest;
        }

        private synchronized @Nullable String alias(String... types) {
            KeyRing now = own.ring();
            if (now != latest) {
                former = latest;
                latest = now;
                version++;
            }
            return List.of(types).contains(now.key.getAlgorithm()) ? String.valueOf(version) : null;
        }

        private synchronized KeyRing ring(String alias) {
            return alias.equals(String.valueOf(version)) ? latest : former;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return ring(alias).chain.toArray(X509Certificate[]::new);
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return ring(alias).key;
        }

        @Override
        public @Nullable String chooseClientAlias(String[] type, Principal[] issuers, Socket socket) {
            return alias(type);
        }

        @Override
        public @Nullable String chooseEngineClientAlias(String[] type, Principal[] issuers, SSLEngine engine) {
            return alias(type);
        }

        @Override
        public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return alias(type);
        }

        @Override
        public @Nullable String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
            return alias(type);
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return Stream.ofNullable(alias(type)).toArray(String[]::new);
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return Stream.ofNullable(alias(type)).toArray(String[]::new);
        }
    }
}
