package dev.jangada.storage.s3.credentials;

import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Clients;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.model.Credentials;

/** Asks the store's Security Token Service (STS) for credentials that are limited by a session policy. Thread-safe. */
public final class TokenService {
    /** The variable that names the role to assume for jobs, or is {@code none}. */
    static final String ROLE = "JANGADA_S3_JOB_ROLE";

    /** The longest session that AWS gives a caller who has itself assumed a role. */
    static final Duration LIFETIME = Duration.ofHours(1);

    private static final String SESSION = "jangada-job";
    private static final Storage.Access PROBE = new Storage.Access(List.of("s3://jangada/probe"), List.of(), List.of());

    private final Region region;
    private final Optional<URI> endpoint;
    private final AwsCredentialsProvider own;
    private final String role;
    private final StsClient sts;

    /** The call that has issued credentials. Once there is one, no failure gives a job the worker's own. */
    private volatile @Nullable Function<String, Credentials> issuer;

    private volatile String warning = "";

    TokenService(Region region, Optional<URI> endpoint, AwsCredentialsProvider own, String role) {
        this.region = region;
        this.endpoint = endpoint;
        this.own = own;
        this.role = role;
        StsClientBuilder builder = StsClient.builder()
                .region(region)
                .credentialsProvider(own)
                .httpClientBuilder(UrlConnectionHttpClient.builder());
        endpoint.filter(unused -> System.getenv("AWS_ENDPOINT_URL_STS") == null).ifPresent(builder::endpointOverride);
        this.sts = builder.build();
    }

    /** Returns the service of the store that this process is configured for. */
    public static TokenService create() throws StorageException {
        try (S3Client s3 = S3Clients.create()) {
            return new TokenService(
                    s3.serviceClientConfiguration().region(),
                    s3.serviceClientConfiguration().endpointOverride(),
                    DefaultCredentialsProvider.builder().build(),
                    System.getenv().getOrDefault(ROLE, ""));
        }
    }

    /** Adds the settings that an executor cannot read from the hidden files. */
    void describeStore(Map<String, String> environment) {
        environment.putIfAbsent("AWS_REGION", region.id());
        endpoint.ifPresent(uri -> environment.putIfAbsent("AWS_ENDPOINT_URL_S3", uri.toString()));
    }

    /** Returns why a job has received the worker's own credentials, or an empty string. */
    String warning() {
        return warning;
    }

    /**
     * Returns credentials with the given access. They are the worker's own if it is empty, or if the store has no STS.
     */
    AwsCredentials issue(Optional<Storage.Access> access) throws StorageException {
        try {
            AwsCredentials worker = own.resolveCredentials();
            Function<String, Credentials> call = access.isEmpty() || role.equals("none") ? null : issuer();
            if (call == null) {
                return worker;
            }
            Credentials issued = call.apply(policy(access.orElseThrow()));
            return AwsSessionCredentials.builder()
                    .accessKeyId(issued.accessKeyId())
                    .secretAccessKey(issued.secretAccessKey())
                    .sessionToken(issued.sessionToken())
                    .expirationTime(issued.expiration())
                    .build();
        } catch (SdkException e) {
            throw StorageException.temporary(
                    "Cannot get temporary credentials for S3: " + e.getMessage()
                            + "; check the worker's credentials, " + ROLE + " and AWS_ENDPOINT_URL_STS, or set " + ROLE
                            + "=none to give jobs the worker's own.",
                    e);
        }
    }

    private String policy(Storage.Access access) throws StorageException {
        return SessionPolicy.of(access, PartitionMetadata.of(region).id(), endpoint.isEmpty());
    }

    /** Probes with a fixed policy. Otherwise a job could get the worker's key by naming a path that STS rejects. */
    private @Nullable Function<String, Credentials> issuer() throws StorageException {
        int seconds = (int) LIFETIME.toSeconds();
        Function<String, Credentials> assume = policy -> sts.assumeRole(request -> request.policy(policy)
                        .roleArn(role.isEmpty() ? null : role)
                        .roleSessionName(SESSION)
                        .durationSeconds(seconds))
                .credentials();
        Function<String, Credentials> federate = policy -> sts.getFederationToken(
                        request -> request.policy(policy).name(SESSION).durationSeconds(seconds))
                .credentials();
        if (issuer != null || !role.isEmpty()) {
            return role.isEmpty() ? issuer : assume;
        }
        int status = 0;
        // MinIO needs no role. In AWS, only the key of an IAM user can do without one.
        for (Function<String, Credentials> call :
                endpoint.isPresent() ? List.of(assume, federate) : List.of(federate)) {
            try {
                if (call.apply(policy(PROBE)) != null) {
                    issuer = call;
                    warning = "";
                    return call;
                }
            } catch (AwsServiceException e) {
                status = e.statusCode();
                if (e.isThrottlingException() || (status >= 500 && status != 501)) {
                    throw e; // An overloaded service is not a missing one.
                }
            }
        }
        if (warning.isEmpty()) {
            warning = "S3 issues no temporary credentials (its STS responded with " + status + "); set " + ROLE
                    + " to a role that the worker may assume, or to none to accept this";
            LoggerFactory.getLogger(TokenService.class).warn("Jobs get this worker's own credentials: {}.", warning);
        }
        return null;
    }
}
