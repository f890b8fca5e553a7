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
 * The identity in a certificate. It is a SPIFFE ID: {@code spiffe://CLUSTER/} followed by {@code master/m1},
 * {@code worker/w7}, {@code pool/batch}, {@code user/ana/submit} or {@code job/job-7}.
 *
 * @param domain the cluster name in the CA
 * @param kind master, worker, pool, user or job
 * @param issuedMillis when the certificate was issued; a revocation covers all certificates issued before a given time
 */
public record Identity(String domain, String kind, String name, Role role, long issuedMillis) {
    /** The regular expression for names. */
    public static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,99}";

    private static final Pattern URI = Pattern.compile(
            "spiffe://(" + NAME + ")/(master|worker|pool|job|user)/(" + NAME + ")(?:/(view|submit|operate))?");

    /** Parses a SPIFFE ID. Returns empty if it is not a valid identity. */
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

    /** Returns the identity that a certificate claims, without verifying it. See {@link Credentials#verify}. */
    static Identity claimedBy(X509Certificate certificate) throws CertificateException {
        List<String> uris = Certificates.names(certificate, Certificates.URI);
        return parse(uris.size() == 1 ? uris.get(0) : "", Certificates.issuedMillis(certificate))
                .orElseThrow(() -> new CertificateException("the certificate names no identity: it needs exactly one "
                        + "URI, such as spiffe://CLUSTER/worker/w7"));
    }

    /** Returns the SPIFFE ID. */
    public String uri() {
        return "spiffe://" + domain + "/" + this + (isPerson() ? "/" + role.word() : "");
    }

    /** Returns the name under which a user owns outputs, such as {@code ana@blue}. */
    public String principal() {
        return name + "@" + domain;
    }

    /** Returns whether this is a user rather than a process of the cluster. */
    public boolean isPerson() {
        return kind.equals("user");
    }

    /**
     * Returns whether this identity may act as worker {@code id}. A pool covers all ids that start with its name and a
     * dash.
     */
    public boolean isWorker(String id) {
        return role == Role.WORKER && (kind.equals("pool") ? id.startsWith(name + "-") : id.equals(name));
    }

    /** Returns whether this identity may see all details of a job of {@code submitter}, and cancel it. */
    public boolean owns(String submitter) {
        return role == Role.OPERATE || (role == Role.SUBMIT && name.equals(submitter));
    }

    /** Returns the kind and name, such as {@code user/ana}. Revocations use this form. */
    @Override
    public String toString() {
        return kind + "/" + name;
    }
}
