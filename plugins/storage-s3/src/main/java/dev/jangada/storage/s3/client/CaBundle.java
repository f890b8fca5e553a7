package dev.jangada.storage.s3.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;

/**
 * The certificate authorities in the file that {@code AWS_CA_BUNDLE} or the profile's {@code ca_bundle} names. The SDK
 * for Java knows neither setting. They are trusted beside those of the JDK, because a private store may get its
 * credentials from a public service. Thread-safe.
 */
public final class CaBundle {

    static final String VARIABLE = "AWS_CA_BUNDLE";

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    private CaBundle() {}

    /** Returns the builder of an HTTP client that trusts the bundle. An invalid one throws {@code SdkException}. */
    public static UrlConnectionHttpClient.Builder httpClient() {
        UrlConnectionHttpClient.Builder builder = UrlConnectionHttpClient.builder();
        file().map(CaBundle::trustManagers).ifPresent(trusted -> builder.tlsTrustManagersProvider(() -> trusted));
        return builder;
    }

    /** Copies the certificates to a directory that an executor can read, and names the copy in its environment. */
    public static void share(Path directory, Map<String, String> environment) throws IOException {
        String certificates;
        try {
            Optional<String> file = file();
            if (file.isEmpty()) {
                return;
            }
            environment.put(VARIABLE, file.get());
            certificates = certificates(file.get());
        } catch (IOException | RuntimeException e) {
            return; // Invalid settings must not stop the jobs that do not use S3. The others report them.
        }
        Path draft = Files.writeString(Files.createTempFile(directory, "ca", ".new"), certificates, ISO_8859_1);
        Path copy = Files.move(draft, directory.resolve("aws-ca-bundle.pem"), StandardCopyOption.ATOMIC_MOVE);
        environment.put(VARIABLE, copy.toString());
    }

    /** Returns the name of the bundle, if this process has one. */
    static Optional<String> file() {
        return Optional.ofNullable(System.getenv(VARIABLE))
                .filter(name -> !name.isBlank())
                .or(() -> ProfileFile.defaultProfileFile()
                        .profile(ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow())
                        .flatMap(profile -> profile.property("ca_bundle")))
                .filter(name -> !name.isBlank());
    }

    /** Returns only the certificates of a PEM file, which may also hold a private key. */
    private static String certificates(String file) throws IOException {
        return CERTIFICATE
                .matcher(Files.readString(Path.of(file), ISO_8859_1))
                .results()
                .map(found -> found.group() + "\n")
                .collect(Collectors.joining());
    }

    private static TrustManager[] trustManagers(String file) {
        try {
            List<Certificate> trusted = new ArrayList<>(CertificateFactory.getInstance("X.509")
                    .generateCertificates(
                            new ByteArrayInputStream(certificates(file).getBytes(ISO_8859_1))));
            if (trusted.isEmpty()) {
                throw new CertificateException("it has no certificate");
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            trusted.addAll(List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()));
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < trusted.size(); i++) {
                store.setCertificateEntry(String.valueOf(i), trusted.get(i));
            }
            factory.init(store);
            return factory.getTrustManagers();
        } catch (IOException | GeneralSecurityException e) {
            throw ClientProblem.permanent(
                    "the CA bundle " + file + " is not a readable PEM file ("
                            + e.getClass().getSimpleName() + ": " + e.getMessage() + ")",
                    e);
        }
    }
}
