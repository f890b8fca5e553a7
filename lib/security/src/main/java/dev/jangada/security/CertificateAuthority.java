package dev.jangada.security;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A certificate authority in a directory that contains {@code ca.crt} and {@code ca.key}. Issued certificates are kept
 * in subdirectories named {@code KIND/NAME}.
 *
 * <p>Every operation can be repeated after an interruption. Methods throw {@link CredentialsException} on failure. Only
 * one process may use the directory at a time.
 */
public final class CertificateAuthority {
    /** The validity period of a CA: ten years. */
    public static final Duration VALIDITY = Duration.ofDays(3_653);

    private static final String KEY = "ca.key";
    private static final String NEXT_KEY = "ca.next.key";
    private static final String REVOKED = "revoked.crt";
    private static final List<String> KINDS = List.of("master", "worker", "pool", "user");

    private final Path directory;

    public CertificateAuthority(Path directory) {
        this.directory = directory;
    }

    public Path directory() {
        return directory;
    }

    private interface Work<T> {
        T run() throws GeneralSecurityException, IOException;
    }

    private <T> T attempt(Work<T> work) {
        try {
            return work.run();
        } catch (GeneralSecurityException | IOException e) {
            throw new CredentialsException("the CA in " + directory + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** Returns whether the directory contains a CA. */
    public boolean exists() {
        return Files.exists(directory.resolve(PemFiles.AUTHORITIES));
    }

    /** Creates a CA for the cluster with this name. */
    public CertificateAuthority create(String name) {
        if (exists()) {
            throw new CredentialsException(directory + " already has a CA: use that one, or choose another directory");
        }
        return attempt(() -> {
            Certificates.Signer ca = Certificates.authority(checked(name).toLowerCase(Locale.ROOT), VALIDITY);
            PemFiles.write(directory.resolve(KEY), Certificates.pem(ca.key()));
            trust(List.of(ca.certificate()));
            return this;
        });
    }

    private static String checked(String name) {
        if (!name.matches(Identity.NAME)) {
            throw new CredentialsException(
                    "'" + name + "' is not a valid name: use 1 to 100 letters, digits, dots, dashes or underscores");
        }
        return name;
    }

    /** Returns the directory for the files of an identity. */
    public Path place(String kind, String name) {
        return directory.resolve(kind).resolve(checked(name));
    }

    /**
     * Issues a certificate with a new key, writes the identity's three files to {@code to}, and returns that directory.
     *
     * @param holder the identity, such as {@code worker/w7} or {@code user/ana/submit}
     * @param hosts the names under which browsers reach a master, in addition to loopback
     */
    public Path issue(String holder, List<String> hosts, Duration validity, Path to) {
        return attempt(() -> {
            Certificates.Signer ca = signer();
            Identity who = Identity.parse("spiffe://" + domain(ca) + "/" + holder, 0)
                    .filter(named -> KINDS.contains(named.kind()))
                    .orElseThrow(() -> new CredentialsException("'" + holder
                            + "' is not a valid identity: a certificate is for a master, worker, pool or user"));
            Set<String> names = new LinkedHashSet<>(hosts);
            if (who.role() == Role.MASTER) {
                names.addAll(List.of("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1"));
            }
            Certificates.Signer made =
                    Certificates.issue(ca, who, names, Instant.now().plus(validity));
            PemFiles.write(to.resolve(PemFiles.AUTHORITIES), Certificates.pem(trusted()));
            PemFiles.write(to.resolve(PemFiles.KEY), Certificates.pem(made.key()));
            PemFiles.write(to.resolve(PemFiles.CHAIN), Certificates.pem(made.certificate()));
            Files.deleteIfExists(to.resolve(REVOKED));
            return to;
        });
    }

    /**
     * Reissues all certificates in this directory, each with its previous validity period. Returns their directories.
     */
    public List<Path> renew() {
        return attempt(() -> {
            List<Path> holders = holders();
            for (Path holder : holders) {
                X509Certificate old = Certificates.parse(Files.readAllBytes(holder.resolve(PemFiles.CHAIN)))
                        .get(0);
                // Write access to one subdirectory must not be enough to obtain another name or role.
                if (trusted().stream().noneMatch(ca -> isIssuer(ca, old))
                        || !holder.endsWith(Identity.claimedBy(old).toString())) {
                    throw new CertificateException(holder
                            + " has a certificate that this CA did not issue for that directory: issue it again");
                }
                List<String> hosts = new ArrayList<>(Certificates.names(old, Certificates.DNS));
                hosts.addAll(Certificates.names(old, Certificates.IP));
                Duration validity = Duration.between(
                                old.getNotBefore().toInstant(),
                                old.getNotAfter().toInstant())
                        .minus(Certificates.BACKDATED);
                issue(Identity.claimedBy(old).uri().split("/", 4)[3], hosts, validity, holder);
            }
            return holders;
        });
    }

    /** Returns the identity in the certificate that is stored for this name, or empty if there is none. */
    public Optional<Identity> issued(String kind, String name) {
        Path certificate = place(kind, name).resolve(PemFiles.CHAIN);
        try {
            return Optional.of(Identity.claimedBy(
                    Certificates.parse(Files.readAllBytes(certificate)).get(0)));
        } catch (IOException | CertificateException e) {
            return Optional.empty(); // a corrupt certificate may be reissued
        }
    }

    /**
     * Marks an identity as revoked, so that it is not renewed until it is issued again. Returns false if this directory
     * has no CA or no such certificate.
     */
    public boolean retire(String kind, String name) {
        Path certificate = place(kind, name).resolve(PemFiles.CHAIN);
        if (!Files.exists(directory.resolve(KEY)) || !Files.exists(certificate)) {
            return false;
        }
        attempt(() ->
                Files.copy(certificate, certificate.resolveSibling(REVOKED), StandardCopyOption.REPLACE_EXISTING));
        return true;
    }

    private boolean isIssuer(X509Certificate ca, X509Certificate of) {
        return attempt(() -> Certificates.isSigned(ca, of.getTBSCertificate(), of.getSignature()));
    }

    /**
     * Step 1 of a CA rotation: creates the new CA and adds it to every identity's trusted CAs. Returns the changed
     * directories.
     */
    public List<Path> addNext() {
        return attempt(() -> {
            List<X509Certificate> all = new ArrayList<>(trusted());
            if (all.size() == 1) {
                Certificates.Signer next = Certificates.authority(domain(signer()), VALIDITY);
                PemFiles.write(directory.resolve(NEXT_KEY), Certificates.pem(next.key()));
                all.add(next.certificate());
            }
            return trust(all);
        });
    }

    /** Step 2 of a CA rotation: reissues all certificates with the new CA. */
    public List<Path> switchToNext() {
        return attempt(() -> {
            if (trusted().size() == 1) {
                throw new CredentialsException("there is no new CA: run 'jangada security rotate add' first");
            }
            if (Files.exists(directory.resolve(NEXT_KEY))) {
                Files.move(directory.resolve(NEXT_KEY), directory.resolve(KEY), StandardCopyOption.ATOMIC_MOVE);
            }
            return renew();
        });
    }

    /** Step 3 of a CA rotation: removes the old CA from every identity's trusted CAs. */
    public List<Path> dropFormer() {
        return attempt(() -> {
            X509Certificate ca = signer().certificate();
            if (Files.exists(directory.resolve(NEXT_KEY))
                    || !holders().stream()
                            .allMatch(holder -> isIssuer(
                                    ca, Credentials.in(holder).ring().chain.get(0)))) {
                throw new CredentialsException(
                        "certificates of the old CA remain: run 'jangada security rotate switch' first");
            }
            return trust(List.of(ca));
        });
    }

    private List<Path> trust(List<X509Certificate> authorities) throws GeneralSecurityException {
        String text = Certificates.pem(authorities);
        PemFiles.write(directory.resolve(PemFiles.AUTHORITIES), text);
        List<Path> holders = holders();
        holders.forEach(holder -> PemFiles.write(holder.resolve(PemFiles.AUTHORITIES), text));
        return holders;
    }

    /** Returns the subdirectories that have a certificate and are not marked as revoked. */
    public List<Path> holders() {
        attempt(this::trusted);
        return KINDS.stream()
                .flatMap(kind ->
                        Stream.ofNullable(directory.resolve(kind).toFile().listFiles()))
                .flatMap(Stream::of)
                .map(File::toPath)
                .filter(holder ->
                        Files.exists(holder.resolve(PemFiles.CHAIN)) && !Files.exists(holder.resolve(REVOKED)))
                .sorted()
                .toList();
    }

    private List<X509Certificate> trusted() throws CertificateException {
        return Certificates.parse(
                PemFiles.read(directory.resolve(PemFiles.AUTHORITIES)).getBytes(StandardCharsets.ISO_8859_1));
    }

    private Certificates.Signer signer() throws GeneralSecurityException {
        for (X509Certificate ca : trusted()) {
            PrivateKey key = Certificates.key(PemFiles.read(directory.resolve(KEY)), ca);
            if (Certificates.fit(ca, key)) {
                return new Certificates.Signer(ca, key);
            }
        }
        throw new KeyException(KEY + " is not the key of ca.crt");
    }

    private static String domain(Certificates.Signer ca) throws CertificateException {
        return Certificates.names(ca.certificate(), Certificates.URI).stream()
                .findFirst()
                .orElseThrow(() -> new CertificateException("it was not created by 'jangada security init'"))
                .replace("spiffe://", "");
    }
}
