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

/** Makes TLS contexts that show the {@link Credentials} of the moment. Identities are checked, never host names. Thread-safe. */
public final class Tls {
    /** The only version that is spoken. */
    public static final String VERSION = "TLSv1.3";

    /** For data ports: the fastest once the JVM's second compiler uses the processor's instructions for it. */
    public static final String BULK_CIPHER = "TLS_AES_128_GCM_SHA256";

    /** For masters and commands, which run without that compiler: there the first of these is faster. */
    public static final List<String> CIPHERS = List.of("TLS_CHACHA20_POLY1305_SHA256", BULK_CIPHER);

    /**
     * A session timeout with which the JDK gives out no tickets, being beyond the seven days of RFC 8446, 4.6.1. A resumed session shows
     * the certificate of the first one, whatever was renewed or dropped since.
     */
    public static final int NO_RESUMPTION_SECONDS = 604_801;

    private Tls() {}

    /** For a client, which talks only to servers with {@code role}. */
    public static SSLContext client(Credentials own, Role role) {
        return context(own, trusting(own, role));
    }

    /**
     * For a server that completes the handshake with anybody, so that it can refuse with a sentence. The handshake proves only that the
     * peer has the key of what it shows: <b>the server must ask {@link Credentials#verify} before it does anything.</b>
     */
    public static SSLContext server(Credentials own, boolean resumes) {
        SSLContext context = context(own, new Trust(own, chain -> {}));
        if (!resumes) {
            context.getServerSessionContext().setSessionTimeout(NO_RESUMPTION_SECONDS);
        }
        context.getServerSessionContext().setSessionCacheSize(1_000);
        return context;
    }

    /** Ends the handshake with all but those of this cluster that have {@code role}. */
    public static TrustManager trusting(Credentials own, Role role) {
        return new Trust(own, chain -> {
            Identity peer = own.ring().verify(List.of(chain));
            if (peer.role() != role) {
                throw new CertificateException(peer + " is no " + role.word() + ": check the address");
            }
        });
    }

    /** Shows the certificate of the moment, whichever issuers a peer asks for. */
    public static KeyManager showing(Credentials own) {
        return new Keys(own);
    }

    private static SSLContext context(Credentials own, TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance(VERSION);
            context.init(new KeyManager[] {showing(own)}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java 17 has TLS 1.3", e);
        }
    }

    private interface PeerCheck {
        void accept(X509Certificate[] chain) throws CertificateException;
    }

    /** Extended, or the JDK and Netty would add a check of host names. */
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

        /** So that browsers don't offer their users' other certificates. */
        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return own.ring().authorities.toArray(X509Certificate[]::new);
        }
    }

    /** An alias names a version of the files, so that key and certificate fit though they are renewed during a handshake. */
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
