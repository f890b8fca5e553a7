package dev.jangada.security;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Holds the certificate, key and trusted CAs of a process or person. Files are compared with what is in use whenever they are needed,
 * once a second at most; new ones are taken if they fit together and name the same holder, else the old ones stay. Thread-safe.
 */
public final class Credentials {
    private static final long RELOAD_INTERVAL_NANOS = 1_000_000_000;
    private static final Duration JOB_CERTIFICATE_VALIDITY = Duration.ofDays(1);
    private static final Duration WARNING = Duration.ofDays(30);
    private static final Duration CA_WARNING = Duration.ofDays(365);

    private final @Nullable Path directory;
    private KeyRing ring;
    private long reloadedAt = System.nanoTime();
    private String reloadError = "";

    private Credentials(@Nullable Path directory, PemFiles files) {
        this.directory = directory;
        try {
            this.ring = new KeyRing(files);
        } catch (GeneralSecurityException e) {
            throw unusable(directory, e);
        }
    }

    /**
     * Those of {@code ca.crt}, {@code tls.crt} and {@code tls.key} in {@code directory}.
     *
     * @throws CredentialsException if they can't be read
     */
    public static Credentials in(Path directory) {
        return new Credentials(directory.toAbsolutePath().normalize(), PemFiles.in(directory));
    }

    /** Those of a {@link #issueJobCertificate}. */
    public static Credentials of(PemFiles files) {
        return new Credentials(null, files);
    }

    private static CredentialsException unusable(@Nullable Path directory, GeneralSecurityException cause) {
        return new CredentialsException("the files in " + directory + " can't be used: " + cause.getMessage(), cause);
    }

    /**
     * Returns this if key, certificate and CA fit together and are valid now.
     *
     * @throws CredentialsException if not
     */
    public Credentials checked() {
        try {
            ring().check();
            return this;
        } catch (GeneralSecurityException e) {
            throw unusable(directory, e);
        }
    }

    synchronized KeyRing ring() {
        if (directory != null && System.nanoTime() - reloadedAt > RELOAD_INTERVAL_NANOS) {
            reloadedAt = System.nanoTime();
            try {
                PemFiles seen = PemFiles.in(directory);
                if (!seen.equals(ring.files)) {
                    KeyRing next = new KeyRing(seen);
                    next.check();
                    if (!next.identity.toString().equals(ring.identity.toString())) {
                        throw new CertificateException("they are those of " + next.identity);
                    }
                    ring = next;
                }
                reloadError = "";
            } catch (GeneralSecurityException | CredentialsException e) {
                reloadError = "The new files of " + ring.identity + " are not used: " + e.getMessage() + ".";
            }
        }
        return ring;
    }

    /** Who it is. */
    public Identity identity() {
        return ring().identity;
    }

    /** Where its files are; empty for a pass. */
    public Optional<Path> directory() {
        return Optional.ofNullable(directory);
    }

    /** A text without secrets that is another one once new files are in use. */
    public String version() {
        PemFiles files = ring().files;
        return files.authorities() + files.chain();
    }

    /** The host names in its certificate. */
    public List<String> hosts() {
        try {
            return Certificates.names(ring().chain.get(0), Certificates.DNS);
        } catch (CertificateException e) {
            throw unusable(directory, e);
        }
    }

    private X509Certificate authority() {
        KeyRing now = ring();
        X500Principal issuer = now.chain.get(now.chain.size() - 1).getIssuerX500Principal();
        return now.authorities.stream()
                .filter(ca -> ca.getSubjectX500Principal().equals(issuer))
                .findFirst()
                .orElse(now.authorities.get(0));
    }

    /** The name of the CA that has issued it, and how many it trusts. */
    public String issuer() {
        return authority().getSubjectX500Principal().getName().replace("CN=", "") + " (of "
                + ring().authorities.size() + " trusted)";
    }

    /** When its certificate or that of its CA ends, whichever is first. */
    public Instant end() {
        return Collections.min(List.of(
                ring().chain.get(0).getNotAfter().toInstant(),
                authority().getNotAfter().toInstant()));
    }

    /** A sentence if new files can't be used, or a certificate is in the last quarter of its life and its last 30 days (a CA: year). */
    public synchronized Optional<String> warning() {
        KeyRing now = ring();
        return Optional.of(reloadError)
                .filter(text -> !text.isEmpty())
                .or(() -> ending(now.chain.get(0), WARNING, "The certificate of " + now.identity))
                .or(() -> ending(authority(), CA_WARNING, "The CA of " + now.identity));
    }

    /** A quarter, since cert-manager renews when a third is left. */
    private static Optional<String> ending(X509Certificate certificate, Duration longest, String what) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration quarter =
                Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(4);
        return Instant.now().isBefore(end.minus(Collections.min(List.of(quarter, longest))))
                ? Optional.empty()
                : Optional.of(what + (Instant.now().isBefore(end) ? " ends at " : " ended at ") + end + ".");
    }

    /**
     * Who is at the other end of {@code session}, by the CAs of now.
     *
     * @throws CertificateException with a sentence for that peer, if it is nobody of this cluster
     */
    public Identity verify(SSLSession session) throws CertificateException {
        try {
            return ring().verify(Arrays.stream(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList());
        } catch (SSLPeerUnverifiedException e) {
            return ring().verify(List.of());
        }
    }

    /**
     * Lets the executors of {@code job} read its map outputs at other workers for a day, without this worker's key: a certificate of their
     * own that it signs, like the proxy certificates of RFC 3820.
     */
    public PemFiles issueJobCertificate(String job) {
        KeyRing own = ring();
        try {
            Certificates.Signer pass = Certificates.issue(
                    new Certificates.Signer(own.chain.get(0), own.key),
                    new Identity(own.identity.domain(), "job", job, Role.JOB, 0),
                    List.of(),
                    Instant.now().plus(JOB_CERTIFICATE_VALIDITY));
            return new PemFiles(
                    Certificates.pem(own.authorities),
                    Certificates.pem(pass.certificate()) + Certificates.pem(own.chain),
                    Certificates.pem(pass.key()));
        } catch (GeneralSecurityException e) {
            throw unusable(directory, e);
        }
    }
}
