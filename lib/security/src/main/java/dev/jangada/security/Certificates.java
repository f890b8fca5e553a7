package dev.jangada.security;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/** Creates X.509 certificates (RFC 5280) with P-256 keys, and reads and writes them as PEM. */
final class Certificates {
    /** The tags of subject alternative names. */
    static final int DNS = 2;

    static final int URI = 6;
    static final int IP = 7;

    /** Certificates are backdated by this much, to allow for clock skew. */
    static final Duration BACKDATED = Duration.ofMinutes(5);

    /** A serial number is the time of issue in milliseconds, followed by this many random bits. */
    private static final int RANDOM_BITS = 80;

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Pattern KEY = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END");

    private static final String BASIC_CONSTRAINTS = "551d13";
    private static final String KEY_USAGE = "551d0f";
    private static final String EXTENDED_KEY_USAGE = "551d25";
    private static final String ALTERNATIVE_NAMES = "551d11";
    private static final String SUBJECT_KEY = "551d0e";
    private static final String AUTHORITY_KEY = "551d23";
    private static final String SERVER_AUTH = "2b06010505070301";
    private static final String CLIENT_AUTH = "2b06010505070302";
    private static final String ECDSA_SHA256 = "2a8648ce3d040302";
    private static final String RSA_SHA256 = "2a864886f70d01010b";

    private Certificates() {}

    /** A certificate with its private key. */
    record Signer(X509Certificate certificate, PrivateKey key) {
        @Override
        public String toString() {
            return certificate.getSubjectX500Principal().getName();
        }
    }

    /** Creates a CA. Its name is unique, so that two CAs can be trusted at once during a rotation. */
    static Signer authority(String domain, Duration validity) throws GeneralSecurityException {
        KeyPair keys = newKeys();
        X500Principal name = new X500Principal("CN=Jangada CA " + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        byte[] extensions = Der.sequence(
                extension(BASIC_CONSTRAINTS, true, Der.sequence(Der.TRUE)),
                extension(KEY_USAGE, true, Der.of(0x03, new byte[] {2, 0x04})), // keyCertSign
                extension(SUBJECT_KEY, false, Der.of(0x04, keyId(keys.getPublic()))),
                extension(ALTERNATIVE_NAMES, false, Der.sequence(name(URI, "spiffe://" + domain))));
        return sign(
                name,
                keys.getPrivate(),
                name,
                keys,
                Instant.now(),
                Instant.now().plus(validity),
                extensions);
    }

    /** Issues a certificate with a new key. {@code hosts} are DNS names or IP addresses, which only browsers check. */
    static Signer issue(Signer by, Identity who, Collection<String> hosts, Instant end)
            throws GeneralSecurityException {
        return issue(by, who, hosts, Instant.now(), end);
    }

    /** Issues a certificate as if the time were {@code now}. */
    static Signer issue(Signer by, Identity who, Collection<String> hosts, Instant now, Instant end)
            throws GeneralSecurityException {
        List<byte[]> names = new ArrayList<>(List.of(name(URI, who.uri())));
        hosts.forEach(host -> names.add(host(host)));
        byte[] extensions = Der.sequence(
                extension(BASIC_CONSTRAINTS, true, Der.sequence()),
                extension(KEY_USAGE, true, Der.of(0x03, new byte[] {7, (byte) 0x80})), // digitalSignature
                extension(EXTENDED_KEY_USAGE, false, Der.sequence(Der.oid(SERVER_AUTH), Der.oid(CLIENT_AUTH))),
                extension(AUTHORITY_KEY, false, Der.sequence(Der.of(0x80, keyId(by.certificate.getPublicKey())))),
                extension(ALTERNATIVE_NAMES, false, Der.sequence(names.toArray(byte[][]::new))));
        return sign(
                by.certificate.getSubjectX500Principal(),
                by.key,
                new X500Principal("CN=" + who),
                newKeys(),
                now,
                end,
                extensions);
    }

    private static Signer sign(
            X500Principal issuer,
            PrivateKey issuerKey,
            X500Principal subject,
            KeyPair keys,
            Instant now,
            Instant end,
            byte[] extensions)
            throws GeneralSecurityException {
        byte[] algorithm = issuerKey.getAlgorithm().equals("RSA")
                ? Der.sequence(Der.oid(RSA_SHA256), Der.of(0x05))
                : Der.sequence(Der.oid(ECDSA_SHA256));
        byte[] body = Der.sequence(
                Der.of(0xa0, Der.integer(BigInteger.TWO)), // version 3
                Der.integer(BigInteger.valueOf(now.toEpochMilli())
                        .shiftLeft(RANDOM_BITS)
                        .or(new BigInteger(RANDOM_BITS, RANDOM))),
                algorithm,
                issuer.getEncoded(),
                Der.sequence(Der.time(now.minus(BACKDATED)), Der.time(end)),
                subject.getEncoded(),
                keys.getPublic().getEncoded(),
                Der.of(0xa3, extensions));
        return new Signer(
                parse(Der.sequence(body, algorithm, Der.of(0x03, new byte[1], sign(issuerKey, body))))
                        .get(0),
                keys.getPrivate());
    }

    static byte[] sign(PrivateKey key, byte[] message) throws GeneralSecurityException {
        Signature signature = signature(key);
        signature.initSign(key);
        signature.update(message);
        return signature.sign();
    }

    static boolean isSigned(X509Certificate by, byte[] message, byte[] signed) {
        try {
            Signature signature = signature(by.getPublicKey());
            signature.initVerify(by.getPublicKey());
            signature.update(message);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false; // not a valid signature for this type of key
        }
    }

    static boolean fit(X509Certificate certificate, PrivateKey key) throws GeneralSecurityException {
        return isSigned(certificate, new byte[1], sign(key, new byte[1]));
    }

    private static Signature signature(Key key) throws GeneralSecurityException {
        return Signature.getInstance(key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA");
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), 8);
    }

    private static byte[] extension(String oid, boolean isCritical, byte[] value) {
        return Der.sequence(Der.oid(oid), isCritical ? Der.TRUE : new byte[0], Der.of(0x04, value));
    }

    private static byte[] name(int kind, String text) {
        return Der.of(0x80 | kind, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] host(String host) {
        try {
            if (host.matches("[0-9.]+|[0-9a-fA-F]*:[0-9a-fA-F:]*:[0-9a-fA-F]*")) {
                return Der.of(0x80 | IP, InetAddress.getByName(host).getAddress());
            } else if (host.matches("[A-Za-z0-9][A-Za-z0-9.-]{0,252}")) {
                return name(DNS, host);
            }
            throw new UnknownHostException(host);
        } catch (UnknownHostException e) {
            throw new CredentialsException(
                    "'" + host + "' is not a host name or IP address: give one without a port", e);
        }
    }

    static List<String> names(X509Certificate certificate, int kind) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> name.get(0).equals(kind))
                        .map(name -> String.valueOf(name.get(1)))
                        .toList();
    }

    /**
     * Returns the time of issue. For Jangada's own certificates it comes from the serial number, not the backdated
     * start, so that a certificate issued just after a revocation is valid.
     */
    static long issuedMillis(X509Certificate certificate) {
        long from = certificate.getNotBefore().toInstant().toEpochMilli();
        long stamp = certificate.getSerialNumber().shiftRight(RANDOM_BITS).longValue();
        return stamp >= from && stamp <= from + BACKDATED.plusSeconds(1).toMillis() ? stamp : from;
    }

    /** Parses one or more certificates in PEM or DER form. */
    static List<X509Certificate> parse(byte[] bytes) throws CertificateException {
        List<X509Certificate> all =
                CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(bytes)).stream()
                        .map(X509Certificate.class::cast)
                        .toList();
        if (all.isEmpty()) {
            throw new CertificateException("a file holds no certificate");
        }
        return all;
    }

    static PrivateKey key(String pem, X509Certificate of) throws GeneralSecurityException {
        Matcher key = KEY.matcher(pem);
        if (!key.find()) {
            throw new KeyException("the key is not in PKCS#8; 'openssl pkcs8 -topk8 -nocrypt' converts one");
        }
        try {
            return KeyFactory.getInstance(of.getPublicKey().getAlgorithm())
                    .generatePrivate(
                            new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(key.group(1))));
        } catch (IllegalArgumentException e) {
            throw new KeyException("the key is damaged", e);
        }
    }

    static String pem(PrivateKey key) {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    static String pem(X509Certificate certificate) throws CertificateException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    static String pem(List<X509Certificate> all) throws CertificateException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : all) {
            text.append(pem(certificate));
        }
        return text.toString();
    }

    private static String pem(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes) + "\n-----END " + label
                + "-----\n";
    }
}
