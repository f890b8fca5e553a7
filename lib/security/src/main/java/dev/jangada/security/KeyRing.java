package dev.jangada.security;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.PrivateKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathValidatorResult;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** One parsed version of an identity's files. It verifies peers against its trusted CAs. Thread-safe. */
final class KeyRing {
    private static final int CHAIN_MAX = 5;
    private static final int REMEMBERED_MAX = 10_000;

    final PemFiles files;
    final List<X509Certificate> authorities;
    final List<X509Certificate> chain;
    final PrivateKey key;
    final Identity identity;

    /** Chains with verified signatures, and their CAs. Validity dates are still checked on every use. */
    private final Map<List<X509Certificate>, X509Certificate> signed = new ConcurrentHashMap<>();

    KeyRing(PemFiles files) throws GeneralSecurityException {
        this.files = files;
        authorities = Certificates.parse(files.authorities().getBytes(StandardCharsets.ISO_8859_1));
        chain = Certificates.parse(files.chain().getBytes(StandardCharsets.ISO_8859_1));
        key = Certificates.key(files.key(), chain.get(0));
        identity = Identity.claimedBy(chain.get(0));
    }

    /** Checks that the key, certificate and CA match. */
    void check() throws GeneralSecurityException {
        verify(chain);
        if (!Certificates.fit(chain.get(0), key)) {
            throw new KeyException("tls.key is not the key of tls.crt");
        }
    }

    Identity verify(List<X509Certificate> shown) throws CertificateException {
        return verify(shown, Instant.now());
    }

    /** Verifies a chain. Each certificate must be valid either by this host's clock or at {@code clusterDate}. */
    Identity verify(List<X509Certificate> shown, Instant clusterDate) throws CertificateException {
        if (shown.isEmpty() || shown.size() > CHAIN_MAX) {
            throw new CertificateException("no certificate was presented: pass a profile as --masters; an operator "
                    + "creates one with 'jangada security issue user NAME'");
        }
        Identity claimed = Identity.claimedBy(shown.get(0));
        for (X509Certificate certificate : shown) {
            checkDates(certificate, claimed.toString(), clusterDate);
        }
        if (claimed.role() == Role.JOB) {
            // A worker is not a CA, and may sign only job certificates.
            X509Certificate jobCertificate = shown.get(0);
            if (verify(shown.subList(1, shown.size()), clusterDate).role() != Role.WORKER
                    || !Certificates.isSigned(
                            shown.get(1), jobCertificate.getTBSCertificate(), jobCertificate.getSignature())) {
                throw new CertificateException("the job certificate of " + claimed + " was not signed by a worker");
            }
        } else {
            checkDates(authorityOf(shown, claimed, clusterDate), "the CA", clusterDate);
        }
        if (!claimed.domain().equals(identity.domain())) {
            throw new CertificateException(claimed + " belongs to " + claimed.domain() + ", not to " + identity.domain()
                    + ": use the certificates of one cluster");
        }
        return claimed;
    }

    private X509Certificate authorityOf(List<X509Certificate> shown, Identity claimed, Instant clusterDate)
            throws CertificateException {
        X509Certificate known = signed.get(shown);
        if (known != null) {
            return known;
        }
        try {
            PKIXParameters trust = new PKIXParameters(
                    authorities.stream().map(ca -> new TrustAnchor(ca, null)).collect(Collectors.toSet()));
            trust.setRevocationEnabled(false); // revocations are in the replicated state
            if (shown.stream().allMatch(certificate -> isValidAt(certificate, clusterDate))) {
                trust.setDate(Date.from(clusterDate));
            }
            var found = (PKIXCertPathValidatorResult) CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(shown), trust);
            if (signed.size() >= REMEMBERED_MAX) {
                signed.clear();
            }
            signed.put(List.copyOf(shown), found.getTrustAnchor().getTrustedCert());
            return found.getTrustAnchor().getTrustedCert();
        } catch (GeneralSecurityException e) {
            throw new CertificateException(
                    "the certificate of " + claimed + " is from a CA that " + identity
                            + " does not trust: both need their files from the same CA, and the latest ones"
                            + " after a 'rotate'",
                    e);
        }
    }

    private static boolean isValidAt(X509Certificate certificate, Instant date) {
        return !date.isBefore(certificate.getNotBefore().toInstant())
                && !date.isAfter(certificate.getNotAfter().toInstant());
    }

    private static void checkDates(X509Certificate certificate, String whose, Instant clusterDate)
            throws CertificateException {
        if (isValidAt(certificate, clusterDate)) {
            return;
        }
        Instant now = Instant.now();
        if (now.isAfter(certificate.getNotAfter().toInstant())) {
            throw new CertificateException("the certificate of " + whose + " expired at "
                    + certificate.getNotAfter().toInstant()
                    + ": an operator can renew it with 'jangada security renew'");
        }
        if (now.isBefore(certificate.getNotBefore().toInstant())) {
            throw new CertificateException("the certificate of " + whose + " is valid only from "
                    + certificate.getNotBefore().toInstant() + ": synchronize the clocks");
        }
    }
}
