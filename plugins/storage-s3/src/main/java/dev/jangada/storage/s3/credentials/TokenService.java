package dev.jangada.storage.s3.credentials;

import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.CaBundle;
import dev.jangada.storage.s3.client.ProcessCredentials;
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
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.model.Credentials;
import software.amazon.awssdk.services.sts.model.PackedPolicyTooLargeException;

/** Asks the store's Security Token Service (STS) for credentials that are limited by a session policy. Thread-safe. */
public final class TokenService {
    /** The variable that names the role to assume for jobs, or is {@code none}. */
    static final String ROLE = "JANGADA_S3_JOB_ROLE";

    /** The longest session that AWS gives a caller who has itself assumed a role. */
    static final Duration LIFETIME = Duration.ofHours(1);

    private static final String NO_LIMITS = "S3 issues no credentials that are limited to the job: set " + ROLE
            + " on the worker to a role that it may assume";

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
        StsClientBuilder builder =
                StsClient.builder().region(region).credentialsProvider(own).httpClientBuilder(CaBundle.httpClient());
        endpoint.filter(unused -> System.getenv("AWS_ENDPOINT_URL_STS") == null).ifPresent(builder::endpointOverride);
        this.sts = builder.build();
    }

    /** Returns the service of the store that this process is configured for. */
    public static TokenService create() throws StorageException {
        try (S3Client s3 = S3Clients.create()) {
            return new TokenService(
                    s3.serviceClientConfiguration().region(),
                    s3.serviceClientConfiguration().endpointOverride(),
                    new ProcessCredentials(),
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

    /** Returns why the credentials of a job cannot be limited to its paths, with the remedy. */
    Optional<String> withoutLimits() throws StorageException {
        try {
            return role.equals("none") || issuer() == null ? Optional.of(NO_LIMITS) : Optional.empty();
        } catch (SdkException e) {
            throw unavailable(e);
        }
    }

    /**
     * Returns credentials with the given access. They are the worker's own if it is empty, or if the store has no STS
     * and the code is trusted.
     */
    AwsCredentials issue(Optional<Storage.Access> access) throws StorageException {
        try {
            AwsCredentials worker = own.resolveCredentials();
            Function<String, Credentials> call = access.isEmpty() || role.equals("none") ? null : issuer();
            if (call == null && access.flatMap(Storage.Access::bounds).isPresent()) {
                throw StorageException.permanent(NO_LIMITS + ".");
            } else if (call == null) {
                return worker;
            }
            Credentials issued = limited(call, access.orElseThrow());
            return AwsSessionCredentials.builder()
                    .accessKeyId(issued.accessKeyId())
                    .secretAccessKey(issued.secretAccessKey())
                    .sessionToken(issued.sessionToken())
                    .expirationTime(issued.expiration())
                    .build();
        } catch (PackedPolicyTooLargeException e) {
            throw StorageException.permanent(
                    "Cannot get temporary credentials for S3: the job's policy and the worker's session tags are"
                            + " together too large for STS ("
                            + e.awsErrorDetails().errorMessage() + "); disable the"
                            + " session tags of the worker's role, as EKS Pod Identity allows for each association,"
                            + " or use fewer and shorter paths.",
                    e);
        } catch (SdkException e) {
            throw unavailable(e);
        }
    }

    private static StorageException unavailable(SdkException e) {
        return StorageException.temporary(
                "Cannot get temporary credentials for S3: " + e.getMessage() + "; check the worker's credentials, "
                        + ROLE + ", AWS_ENDPOINT_URL_STS and AWS_CA_BUNDLE.",
                e);
    }

    /**
     * Asks for credentials with ever shorter policies. STS also limits the compressed size of a policy and the session
     * tags together, which no caller can compute.
     */
    private Credentials limited(Function<String, Credentials> call, Storage.Access access) throws StorageException {
        for (String policy = policy(access, SessionPolicy.MAX_LENGTH); ; ) {
            try {
                return call.apply(policy);
            } catch (PackedPolicyTooLargeException e) {
                String shorter = policy(access, policy.length() * 3 / 4);
                if (shorter.length() >= policy.length()) {
                    throw e;
                }
                policy = shorter;
            }
        }
    }

    private String policy(Storage.Access access, int wantedLength) throws StorageException {
        return SessionPolicy.of(access, PartitionMetadata.of(region).id(), endpoint.isEmpty(), wantedLength);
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
                if (call.apply(policy(PROBE, SessionPolicy.MAX_LENGTH)) != null) {
                    issuer = call;
                    warning = "";
                    return call;
                }
            } catch (AwsServiceException e) {
                status = e.statusCode();
                if (e instanceof PackedPolicyTooLargeException
                        || e.isThrottlingException()
                        || (status >= 500 && status != 501)) {
                    throw e; // A service that is overloaded, or that has read the policy, is not a missing one.
                }
            }
        }
        if (warning.isEmpty()) {
            warning = "S3 issues no temporary credentials (its STS responded with " + status + "); set " + ROLE
                    + " to a role that the worker may assume";
            LoggerFactory.getLogger(TokenService.class)
                    .warn("The jobs of trusted users get this worker's own credentials: {}.", warning);
        }
        return null;
    }
}
