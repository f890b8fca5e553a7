package dev.jangada.security;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The certificate, key and trusted CAs of a process or user. Thread-safe.
 *
 * <p>The files are checked for changes on use, at most once per second. New files replace the current ones only if they
 * are consistent and name the same identity.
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
    private volatile Supplier<Instant> clusterDate = Instant::now;

    private Credentials(@Nullable Path directory, PemFiles files) {
        this.directory = directory;
        try {
            this.ring = new KeyRing(files);
        } catch (GeneralSecurityException e) {
            throw unusable(directory, e);
        }
    }

    /**
     * Loads {@code ca.crt}, {@code tls.crt} and {@code tls.key} from {@code directory}.
     *
     * @throws CredentialsException if they cannot be read
     */
    public static Credentials in(Path directory) {
        return new Credentials(directory.toAbsolutePath().normalize(), PemFiles.in(directory));
    }

    /** Loads credentials from PEM text, such as a job certificate. They are never reloaded. */
    public static Credentials of(PemFiles files) {
        return new Credentials(null, files);
    }

    private static CredentialsException unusable(@Nullable Path directory, GeneralSecurityException cause) {
        return new CredentialsException("the files in " + directory + " cannot be used: " + cause.getMessage(), cause);
    }

    /**
     * Checks that the key, certificate and CA match and are currently valid, and returns this object.
     *
     * @throws CredentialsException if they do not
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
                        throw new CertificateException("they belong to " + next.identity);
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

    /** Returns the identity in the certificate. */
    public Identity identity() {
        return ring().identity;
    }

    /** Returns the directory of the files, or empty for a job certificate. */
    public Optional<Path> directory() {
        return Optional.ofNullable(directory);
    }

    /** Returns a string that changes whenever new files are loaded. It contains no secrets. */
    public String version() {
        PemFiles files = ring().files;
        return files.authorities() + files.chain();
    }

    /** Returns the host names in the certificate. */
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

    /** Describes the issuing CA and the number of trusted CAs. */
    public String issuer() {
        return authority().getSubjectX500Principal().getName().replace("CN=", "") + " (of "
                + ring().authorities.size() + " trusted)";
    }

    /** Returns when the certificate or its CA expires, whichever is first. */
    public Instant expiry() {
        return Collections.min(List.of(
                ring().chain.get(0).getNotAfter().toInstant(),
                authority().getNotAfter().toInstant()));
    }

    /**
     * Returns a warning if new files could not be loaded or a certificate expires soon. "Soon" means within both the
     * last quarter of its validity period and the last 30 days, or the last year for a CA.
     */
    public synchronized Optional<String> warning() {
        return ownWarning().or(this::authorityWarning);
    }

    /** Returns whether {@link #warning} is about the CA, so that a new certificate from it would not help. */
    public synchronized boolean isAuthorityExpiring() {
        return ownWarning().isEmpty() && authorityWarning().isPresent();
    }

    private Optional<String> ownWarning() {
        KeyRing now = ring();
        return Optional.of(reloadError)
                .filter(text -> !text.isEmpty())
                .or(() -> expiryWarning(now.chain.get(0), WARNING, "The certificate of " + now.identity));
    }

    private Optional<String> authorityWarning() {
        return expiryWarning(authority(), CA_WARNING, "The CA of " + ring().identity);
    }

    /** The threshold is a quarter because cert-manager renews when a third is left. */
    private static Optional<String> expiryWarning(X509Certificate certificate, Duration longest, String what) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration quarter =
                Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(4);
        return Instant.now().isBefore(end.minus(Collections.min(List.of(quarter, longest))))
                ? Optional.empty()
                : Optional.of(what + (Instant.now().isBefore(end) ? " expires at " : " expired at ") + end + ".");
    }

    /**
     * Verifies the peer of a TLS session against the currently trusted CAs, and returns its identity.
     *
     * @throws CertificateException if the peer does not belong to this cluster; the message is meant for the peer
     */
    public Identity verify(SSLSession session) throws CertificateException {
        try {
            return ring().verify(
                            Arrays.stream(session.getPeerCertificates())
                                    .map(X509Certificate.class::cast)
                                    .toList(),
                            clusterDate());
        } catch (SSLPeerUnverifiedException e) {
            return ring().verify(List.of());
        }
    }

    /**
     * Returns the worker that has signed the job certificate of a session, or the peer itself if it has another kind.
     * Call {@link #verify} first.
     */
    public static Identity holderOfKey(SSLSession session) throws CertificateException {
        try {
            Certificate[] chain = session.getPeerCertificates();
            Identity peer = Identity.claimedBy((X509Certificate) chain[0]);
            return peer.role() == Role.JOB ? Identity.claimedBy((X509Certificate) chain[1]) : peer;
        } catch (SSLPeerUnverifiedException e) {
            throw new CertificateException("no certificate was presented", e);
        }
    }

    /** Returns a secret that only the holder of this key can compute. It is the same for the same purpose. */
    public String secretFor(String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(ring().key.getEncoded(), mac.getAlgorithm()));
            return HexFormat.of().formatHex(mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8)), 0, 16);
        } catch (GeneralSecurityException e) {
            throw unusable(directory, e);
        }
    }

    /**
     * Records the current date of the cluster. The certificates of peers are then valid by that date as well as by this
     * host's clock. Otherwise a leader with a wrong clock would refuse every call, and a worker could exchange no map
     * output.
     */
    public void setClusterDate(Instant date) {
        long nanos = System.nanoTime();
        clusterDate = () -> date.plusNanos(System.nanoTime() - nanos);
    }

    Instant clusterDate() {
        return clusterDate.get();
    }

    /**
     * Issues a job certificate, valid for a day and signed with this worker's key, like the proxy certificates of RFC
     * 3820. The executors of {@code job} use it to fetch map outputs without having access to the worker's key.
     */
    public PemFiles issueJobCertificate(String job) {
        KeyRing own = ring();
        List<Instant> dates = List.of(Instant.now(), clusterDate());
        try {
            Certificates.Signer jobCertificate = Certificates.issue(
                    new Certificates.Signer(own.chain.get(0), own.key),
                    new Identity(own.identity.domain(), "job", job, Role.JOB, 0),
                    List.of(),
                    Collections.min(dates),
                    Collections.max(dates).plus(JOB_CERTIFICATE_VALIDITY));
            return new PemFiles(
                    Certificates.pem(own.authorities),
                    Certificates.pem(jobCertificate.certificate()) + Certificates.pem(own.chain),
                    Certificates.pem(jobCertificate.key()));
        } catch (GeneralSecurityException e) {
            throw unusable(directory, e);
        }
    }
}
