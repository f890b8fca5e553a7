package dev.jangada.worker.access;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds out whether the metadata service of a cloud hands out the credentials of this machine. Jobs share the worker's
 * network, so they get whatever answer the worker gets. Thread-safe.
 */
final class MetadataService {
    private static final String ENDPOINT = "AWS_EC2_METADATA_SERVICE_ENDPOINT";
    private static final String LINK_LOCAL = "http://169.254.169.254";

    /** The firmware of a machine in AWS or Google Cloud names its vendor. In Azure, it has this asset tag. */
    private static final Pattern CLOUD = Pattern.compile("(?i)amazon|^ec2|google|7783-7084-3265-9085-8269-3286-77");

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration REMEMBERED = Duration.ofMinutes(1);
    private static final int MAX_ANSWER_BYTES = 4096;

    private final Optional<String> address;
    private boolean isKnown;
    private long knownAtNanos;
    private boolean hasCredentials;

    /** An answer to a request. Its body may be a credential. */
    private record Answer(int status, String body) {
        static final Answer NONE = new Answer(0, "");

        boolean hasContent() {
            return status == HttpURLConnection.HTTP_OK && !body.isBlank();
        }
    }

    /** Finds the address of the service, without contacting it. A machine that is in no known cloud has none. */
    MetadataService(Map<String, String> environment, Path sys) {
        this.address = Optional.ofNullable(environment.get(ENDPOINT))
                .filter(named -> !named.isBlank())
                .map(named -> named.strip().replaceFirst("/+$", ""))
                .or(() -> Optional.of(LINK_LOCAL).filter(any -> isInCloud(sys)));
    }

    private static boolean isInCloud(Path sys) {
        return Stream.of(
                        "class/dmi/id/sys_vendor",
                        "class/dmi/id/bios_version",
                        "class/dmi/id/chassis_asset_tag",
                        "hypervisor/uuid")
                .anyMatch(name -> {
                    try {
                        return CLOUD.matcher(Files.readString(sys.resolve(name), StandardCharsets.ISO_8859_1))
                                .find();
                    } catch (IOException e) {
                        return false; // Only some machines have each of the files.
                    }
                });
    }

    Optional<String> address() {
        return address;
    }

    /** Returns whether the service has credentials for this machine. Blocks for a few seconds at most. */
    synchronized boolean hasCredentials() {
        if (address.isPresent() && (!isKnown || System.nanoTime() - knownAtNanos > REMEMBERED.toNanos())) {
            hasCredentials = hasRoleInAws() || hasAccountInGoogleCloud() || hasIdentityInAzure();
            knownAtNanos = System.nanoTime();
            isKnown = true;
        }
        return hasCredentials;
    }

    /** With a hop limit of 1, a container gets no token. It then gets the role only if IMDSv1 is allowed. */
    private boolean hasRoleInAws() {
        Answer token = ask("PUT", "/latest/api/token", Map.of("X-aws-ec2-metadata-token-ttl-seconds", "60"));
        return ask(
                        "GET",
                        "/latest/meta-data/iam/security-credentials/",
                        token.hasContent()
                                ? Map.of(
                                        "X-aws-ec2-metadata-token", token.body().strip())
                                : Map.of())
                .hasContent();
    }

    private boolean hasAccountInGoogleCloud() {
        return ask("GET", "/computeMetadata/v1/instance/service-accounts/", Map.of("Metadata-Flavor", "Google"))
                .hasContent();
    }

    private boolean hasIdentityInAzure() {
        Answer token = ask(
                "GET",
                "/metadata/identity/oauth2/token?api-version=2018-02-01&resource=https://management.azure.com/",
                Map.of("Metadata", "true"));
        return token.hasContent() || token.body().contains("Multiple user assigned identities");
    }

    private Answer ask(String method, String path, Map<String, String> headers) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create(address.orElseThrow() + path).toURL().openConnection(Proxy.NO_PROXY);
            try {
                connection.setRequestMethod(method);
                connection.setInstanceFollowRedirects(false);
                connection.setConnectTimeout((int) TIMEOUT.toMillis());
                connection.setReadTimeout((int) TIMEOUT.toMillis());
                headers.forEach(connection::setRequestProperty);
                int status = connection.getResponseCode();
                InputStream body =
                        status == HttpURLConnection.HTTP_OK ? connection.getInputStream() : connection.getErrorStream();
                return new Answer(
                        status,
                        body == null ? "" : new String(body.readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8));
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            return Answer.NONE; // A job cannot reach the service either.
        }
    }
}
