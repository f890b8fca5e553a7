package dev.jangada.security;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A bearer token that lets a browser act as a user for twelve hours. It has the form {@code END.CERTIFICATES.SIGNATURE}
 * and is signed with the user's own key.
 *
 * <p>Any master can verify a token without storing it, so it survives failovers. Revoking the user invalidates it.
 */
public final class LoginToken {
    private static final Duration VALIDITY = Duration.ofHours(12);
    private static final Pattern FORM = Pattern.compile("(([0-9]{1,12})\\.([\\w-]+))\\.([\\w-]+)");
    private static final String REMEDY = ": 'jangada console --link' prints a new link";

    private LoginToken() {}

    /** Creates a token for the identity of {@code own}. The token is a secret. */
    public static String of(Credentials own) {
        return of(own, Instant.now().plus(VALIDITY));
    }

    static String of(Credentials own, Instant end) {
        KeyRing ring = own.ring();
        Base64.Encoder text = Base64.getUrlEncoder().withoutPadding();
        try {
            ByteArrayOutputStream chain = new ByteArrayOutputStream();
            for (X509Certificate certificate : ring.chain) {
                chain.writeBytes(certificate.getEncoded());
            }
            String claim = end.getEpochSecond() + "." + text.encodeToString(chain.toByteArray());
            return claim + "." + text.encodeToString(Certificates.sign(ring.key, signed(claim)));
        } catch (GeneralSecurityException e) {
            throw new CredentialsException("the key of " + ring.identity + " cannot sign: use an EC or RSA key", e);
        }
    }

    /**
     * Verifies {@code token} against the CAs of {@code own}, and returns its user.
     *
     * @throws CertificateException if the token is invalid or has expired
     */
    public static Identity verify(String token, Credentials own) throws CertificateException {
        Matcher parts = FORM.matcher(token);
        if (!parts.matches()
                || parts.group(3).length() % 4 == 1
                || parts.group(4).length() % 4 == 1) {
            throw new CertificateException("the login token is incomplete" + REMEDY);
        }
        Instant end = Instant.ofEpochSecond(Long.parseLong(parts.group(2)));
        Instant clusterDate = own.clusterDate();
        if (Stream.of(Instant.now(), clusterDate)
                .allMatch(now ->
                        end.isBefore(now) || end.isAfter(now.plus(VALIDITY).plus(Certificates.BACKDATED)))) {
            throw new CertificateException("the login has expired" + REMEDY);
        }
        List<X509Certificate> chain = Certificates.parse(Base64.getUrlDecoder().decode(parts.group(3)));
        Identity person = own.ring().verify(chain, clusterDate);
        if (!person.isPerson()
                || !Certificates.isSigned(
                        chain.get(0),
                        signed(parts.group(1)),
                        Base64.getUrlDecoder().decode(parts.group(4)))) {
            throw new CertificateException("the login token was not signed by a user of this cluster" + REMEDY);
        }
        return person;
    }

    /** Returns the bytes to sign. The prefix keeps the signature from being valid for any other purpose. */
    private static byte[] signed(String claim) {
        return ("jangada console login " + claim).getBytes(StandardCharsets.US_ASCII);
    }
}
