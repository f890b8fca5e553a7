package dev.jangada.security;

import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the holder of a certificate, by the SPIFFE ID in it: {@code spiffe://CLUSTER/} and then {@code master/m1}, {@code
 * worker/w7}, {@code pool/batch}, {@code user/ana/submit} or {@code job/job-7}.
 *
 * @param domain the name of the cluster's CA
 * @param kind master, worker, pool, user or job
 * @param issuedMillis when the certificate was made: a revocation is of all before a time
 */
public record Identity(String domain, String kind, String name, Role role, long issuedMillis) {
    /** The form of names. */
    public static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,99}";

    private static final Pattern URI = Pattern.compile(
            "spiffe://(" + NAME + ")/(master|worker|pool|job|user)/(" + NAME + ")(?:/(view|submit|operate))?");

    /** The identity that {@code uri} names, if it names one. */
    public static Optional<Identity> parse(String uri, long issuedMillis) {
        Matcher parts = URI.matcher(uri);
        if (!parts.matches() || parts.group(2).equals("user") == (parts.group(4) == null)) {
            return Optional.empty();
        }
        String role = switch (parts.group(2)) {
            case "user" -> parts.group(4);
            case "pool" -> "worker";
            default -> parts.group(2);
        };
        return Optional.of(new Identity(
                parts.group(1),
                parts.group(2),
                parts.group(3),
                Role.valueOf(role.toUpperCase(Locale.ROOT)),
                issuedMillis));
    }

    /** Who a certificate claims to be; only {@link Credentials#verify} says whether that is so. */
    static Identity claimedBy(X509Certificate certificate) throws CertificateException {
        List<String> uris = Certificates.names(certificate, Certificates.URI);
        return parse(uris.size() == 1 ? uris.get(0) : "", Certificates.issuedMillis(certificate))
                .orElseThrow(() -> new CertificateException(
                        "the certificate names nobody: it needs one URI, such as spiffe://CLUSTER/worker/w7"));
    }

    /** Its SPIFFE ID. */
    public String uri() {
        return "spiffe://" + domain + "/" + this + (isPerson() ? "/" + role.word() : "");
    }

    /** Whether it is no part of the cluster itself. */
    public boolean isPerson() {
        return kind.equals("user");
    }

    /** Whether it may be the worker with this id: a pool is every worker whose id begins with its name and a dash. */
    public boolean isWorker(String id) {
        return role == Role.WORKER && (kind.equals("pool") ? id.startsWith(name + "-") : id.equals(name));
    }

    /** Whether it may see all of a job of {@code submitter}, and cancel it. */
    public boolean owns(String submitter) {
        return role == Role.OPERATE || (role == Role.SUBMIT && name.equals(submitter));
    }

    /** Such as {@code user/ana}: what a revocation names. */
    @Override
    public String toString() {
        return kind + "/" + name;
    }
}
