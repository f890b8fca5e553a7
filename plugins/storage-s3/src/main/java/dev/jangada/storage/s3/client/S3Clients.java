package dev.jangada.storage.s3.client;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import java.time.Duration;
import javax.xml.stream.XMLStreamException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Creates the S3 client from the standard AWS environment variables and configuration files. */
public final class S3Clients {

    /**
     * The environment variable that turns path-style addressing on or off. By default it is on for custom endpoints.
     */
    public static final String PATH_STYLE = "JANGADA_S3_PATH_STYLE";

    /** The number of tries per request. The backoff doubles, up to 20 s. */
    private static final int TRIES = 8;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration FIRST_THROTTLED_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(20);
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration SILENCE = Duration.ofSeconds(60);

    private S3Clients() {}

    public static S3Client create() throws StorageException {
        // The SDK finds its plugins through the context class loader, which may be a job's.
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(S3Clients.class.getClassLoader());
        try {
            Region region = region();
            S3ClientBuilder builder = builder().region(region).credentialsProvider(new ProcessCredentials());
            S3Client client = builder.build();
            boolean isForeign =
                    client.serviceClientConfiguration().endpointOverride().isPresent();
            String style = System.getenv(PATH_STYLE);
            if (style == null ? !isForeign : !Boolean.parseBoolean(style)) {
                return client;
            }
            client.close();
            return builder.forcePathStyle(true).build();
        } catch (SdkException e) {
            throw StorageException.permanent(
                    "Cannot use s3: paths: " + e.getMessage() + "; check the AWS_ variables and the files in ~/.aws.",
                    e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Returns a client builder. Uploads use MD5 checksums, because some stores reject the newer algorithms. */
    static S3ClientBuilder builder() {
        return builder(SILENCE);
    }

    /** Returns a client builder whose requests fail if no byte is sent or received for the given time. */
    static S3ClientBuilder builder(Duration silence) {
        return S3Client.builder()
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .httpClient(new WriteTimeoutHttpClient(
                        CaBundle.httpClient()
                                .connectionTimeout(CONNECT)
                                .socketTimeout(silence)
                                .build(),
                        silence))
                // A store need not read an empty body. Some close the connection during the last chunk, and others
                // never send "100 Continue".
                .serviceConfiguration(
                        settings -> settings.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .overrideConfiguration(
                        settings -> tryAgain(settings.addExecutionInterceptor(RequesterPays.ofEnvironment())));
    }

    /** Sets the retry strategy. Call this again when you replace a client's override configuration. */
    static void tryAgain(ClientOverrideConfiguration.Builder settings) {
        settings.retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(TRIES)
                .circuitBreakerEnabled(false) // It would stop all retries once many requests are throttled.
                .retryOnExceptionOrCauseInstanceOf(XMLStreamException.class) // A truncated response.
                .retryOnException(S3Errors::isTransient)
                .treatAsThrottling(S3Errors::isThrottling)
                .backoffStrategy(reported(StorageRetries.Cause.FAILED, FIRST_PAUSE))
                .throttlingBackoffStrategy(reported(StorageRetries.Cause.THROTTLED, FIRST_THROTTLED_PAUSE))
                .build());
    }

    private static BackoffStrategy reported(StorageRetries.Cause cause, Duration first) {
        BackoffStrategy pauses = BackoffStrategy.exponentialDelayHalfJitter(first, LONGEST_PAUSE);
        return attempt -> {
            Duration pause = pauses.computeDelay(attempt);
            if (attempt > 1) {
                StorageRetries.report(cause, pause);
            }
            return pause;
        };
    }

    /**
     * Returns the configured region, or a default. Other stores ignore the region, and Amazon's error response names
     * the correct one.
     */
    private static Region region() {
        boolean isForeign = System.getenv("AWS_ENDPOINT_URL_S3") != null || System.getenv("AWS_ENDPOINT_URL") != null;
        try {
            // The default chain queries the instance metadata service, which takes seconds outside AWS.
            return isForeign
                    ? new AwsRegionProviderChain(new SystemSettingsRegionProvider(), new AwsProfileRegionProvider())
                            .getRegion()
                    : DefaultAwsRegionProviderChain.builder().build().getRegion();
        } catch (SdkException e) {
            return Region.US_EAST_1;
        }
    }
}
