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
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Creates the client for S3 from the environment and the files that all programs for AWS read. */
public final class S3Clients {

    /** Variable of the environment: whether the bucket is named in the path, as it is at endpoints other than Amazon's. */
    public static final String PATH_STYLE = "JANGADA_S3_PATH_STYLE";

    /** Tries of a request, with pauses that double up to 20 s. */
    private static final int TRIES = 8;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration FIRST_THROTTLED_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(20);
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration SILENCE = Duration.ofSeconds(60);

    private S3Clients() {}

    public static S3Client create() throws StorageException {
        // The SDK looks for plugins with the thread's class loader, which may be a job's.
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(S3Clients.class.getClassLoader());
        try {
            Region region = region();
            S3Client client = builder().region(region).build();
            boolean isForeign =
                    client.serviceClientConfiguration().endpointOverride().isPresent();
            String style = System.getenv(PATH_STYLE);
            if (style == null ? !isForeign : !Boolean.parseBoolean(style)) {
                return client;
            }
            client.close();
            return builder().region(region).forcePathStyle(true).build();
        } catch (SdkException e) {
            throw StorageException.permanent(
                    "Cannot use s3: paths: " + e.getMessage() + "; check the AWS_ variables and the files in ~/.aws.",
                    e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Parts are uploaded with an MD5, which all stores know; newer checksums are refused by some. */
    static S3ClientBuilder builder() {
        return builder(SILENCE);
    }

    /** The same, with the time after which a request fails if no byte is sent or received. */
    static S3ClientBuilder builder(Duration silence) {
        return S3Client.builder()
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .httpClient(new WriteTimeoutHttpClient(
                        UrlConnectionHttpClient.builder()
                                .connectionTimeout(CONNECT)
                                .socketTimeout(silence)
                                .build(),
                        silence))
                // Stores need not read an empty part: some then close while its last chunk comes, others never ask for
                // it to be sent.
                .serviceConfiguration(
                        settings -> settings.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .overrideConfiguration(S3Clients::tryAgain);
    }

    /** Sets how often a request is tried; also for who configures a client anew, which forgets what was set. */
    static void tryAgain(ClientOverrideConfiguration.Builder settings) {
        settings.retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(TRIES)
                .circuitBreakerEnabled(
                        false) // which would end all retries of a process once many requests are throttled
                .retryOnExceptionOrCauseInstanceOf(XMLStreamException.class) // an answer that has broken off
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

    /** Where none is set, any will do: stores other than Amazon's don't care, and Amazon's answer names the right one. */
    private static Region region() {
        boolean isForeign = System.getenv("AWS_ENDPOINT_URL_S3") != null || System.getenv("AWS_ENDPOINT_URL") != null;
        try {
            // The whole chain asks the machine that it runs on, which takes seconds where none answers.
            return isForeign
                    ? new AwsRegionProviderChain(new SystemSettingsRegionProvider(), new AwsProfileRegionProvider())
                            .getRegion()
                    : DefaultAwsRegionProviderChain.builder().build().getRegion();
        } catch (SdkException e) {
            return Region.US_EAST_1;
        }
    }
}
