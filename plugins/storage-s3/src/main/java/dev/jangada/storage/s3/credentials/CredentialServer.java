package dev.jangada.storage.s3.credentials;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.jangada.common.DaemonThreads;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/**
 * Serves credentials to executors on the loopback address, in the protocol of AWS for containers. Every AWS SDK reads
 * and renews them by itself, so they also reach Hadoop and scripts. Each executor has a token of its own, which is
 * valid until it exits. Thread-safe.
 */
public final class CredentialServer {
    /** How long credentials are served again. The SDKs renew them during their last 15 minutes. */
    public static final Duration REUSE = Duration.ofMinutes(20);

    private static final int THREADS = 4;

    private final TokenService service;
    private final Duration reuse;
    private final HttpServer server;
    private final Map<String, Grant> grants = new ConcurrentHashMap<>();

    private CredentialServer(TokenService service, Duration reuse, HttpServer server) {
        this.service = service;
        this.reuse = reuse;
        this.server = server;
    }

    /** Starts a server on a free port. It runs until the process exits. */
    @SuppressWarnings("AddressSelection") // Some SDKs accept plain HTTP only for this address.
    public static CredentialServer start(TokenService service, Duration reuse) throws StorageException {
        try {
            HttpServer http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
            CredentialServer started = new CredentialServer(service, reuse, http);
            http.createContext("/", started::answer);
            http.setExecutor(Executors.newFixedThreadPool(THREADS, DaemonThreads.named("s3-credentials")));
            http.start();
            return started;
        } catch (IOException e) {
            throw StorageException.temporary(
                    "Cannot serve credentials on 127.0.0.1: " + e + "; check the loopback interface.", e);
        }
    }

    /** Implements {@link dev.jangada.storage.StorageProvider#grant}. */
    public Runnable grant(Optional<Storage.Access> access, Map<String, String> environment) throws StorageException {
        Grant grant = new Grant(access);
        if (access.isPresent()) {
            grant.json(); // A failure here has a message. The executor's SDK would see only a status code.
        }
        String token = UUID.randomUUID().toString();
        grants.put(token, grant);
        service.describeStore(environment);
        environment.put(
                "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                "http://127.0.0.1:" + server.getAddress().getPort() + "/");
        environment.put("AWS_CONTAINER_AUTHORIZATION_TOKEN", token);
        environment.put(
                "AWS_METADATA_SERVICE_TIMEOUT", "60"); // The default of a second is too short for a busy worker.
        return () -> grants.remove(token);
    }

    /** Implements {@link dev.jangada.storage.StorageProvider#sharedCredentials}. */
    public String sharedCredentials() {
        return service.warning();
    }

    /** Returns why the credentials of a job cannot be limited to its paths, with the remedy. */
    public Optional<String> withoutLimits() throws StorageException {
        return service.withoutLimits();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Grant grant = grants.get(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            if (grant == null) {
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_FORBIDDEN, -1);
                return;
            }
            try {
                byte[] body = grant.json().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
                exchange.getResponseBody().write(body);
            } catch (StorageException e) {
                LoggerFactory.getLogger(CredentialServer.class)
                        .warn("an executor gets no credentials: {}", e.getMessage());
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_UNAVAILABLE, -1);
            }
        }
    }

    /** The credentials of one executor. Its monitor guards its state. */
    private final class Grant {
        private final Optional<Storage.Access> access;
        private @Nullable String json;
        private long issuedNanos;

        Grant(Optional<Storage.Access> access) {
            this.access = access;
        }

        synchronized String json() throws StorageException {
            if (json == null || System.nanoTime() - issuedNanos >= reuse.toNanos()) {
                AwsCredentials issued = service.issue(access);
                Instant expiry = issued.expirationTime().orElse(Instant.now().plus(TokenService.LIFETIME));
                json = "{\"AccessKeyId\":%s,\"SecretAccessKey\":%s,\"Token\":%s,\"Expiration\":\"%s\"}"
                        .formatted(
                                SessionPolicy.quoted(issued.accessKeyId()),
                                SessionPolicy.quoted(issued.secretAccessKey()),
                                issued instanceof AwsSessionCredentials session
                                        ? SessionPolicy.quoted(session.sessionToken())
                                        : "null",
                                expiry.truncatedTo(ChronoUnit.SECONDS));
                // The worker's own credentials may be close to their end. Their provider caches them.
                boolean lasts = expiry.isAfter(Instant.now().plus(reuse).plus(reuse));
                issuedNanos = System.nanoTime() - (lasts ? 0 : reuse.toNanos());
            }
            return json;
        }
    }
}
