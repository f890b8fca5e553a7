package dev.jangada.storage.s3.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.storage.StorageException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Checks the messages that users see when a store rejects a request. */
class S3ErrorsTest {

    private static StorageException failure(SdkException e) {
        return S3Errors.failure("Cannot read s3://logs/x", new S3Location("logs", "x"), e);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            404 | NoSuchBucket                 |           | false | there is no bucket logs; check its name
            301 | PermanentRedirect            | eu-west-1 | false | is in the region eu-west-1; set AWS_REGION
            400 | AuthorizationHeaderMalformed |           | false | is in another region; set AWS_REGION
            400 |                              | eu-west-1 | false | is in the region eu-west-1; set AWS_REGION
            403 | RequestTimeTooSkewed         |           | false | the clock of this machine is wrong by minutes; synchronize it
            403 | ExpiredToken                 | eu-west-1 | false | credentials of this process (ExpiredToken)
            403 | AccessDenied                 | eu-west-1 | false | denied for the credentials of this process
            403 | InvalidObjectState           |           | false | it is archived; restore it
            503 | SlowDown                     |           | true  | keeps responding with 503 SlowDown 'because'
            409 | ConditionalRequestConflict   |           | true  | try again later
            400 | RequestTimeout               |           | true  | try again later
            400 | Strange                      |           | false | 400 Strange 'because'; look up this error
            """)
    void errorResponsesBecomeMessages(int status, String code, String region, boolean isRetryable, String words) {
        SdkHttpResponse.Builder response = SdkHttpResponse.builder().statusCode(status);
        if (region != null) {
            response.putHeader("x-amz-bucket-region", region);
        }
        StorageException failure = failure((SdkException) S3Exception.builder()
                .statusCode(status)
                .awsErrorDetails(AwsErrorDetails.builder()
                        .errorCode(code)
                        .errorMessage("because")
                        .sdkHttpResponse(response.build())
                        .build())
                .build());
        assertThat(failure).hasMessageStartingWith("Cannot read s3://logs/x: ").hasMessageContaining(words);
        assertThat(failure.retryable()).isEqualTo(isRetryable);
    }

    @Test
    void unknownAuthorityIsNoFailureOfTheNetwork() {
        StorageException untrusted =
                failure(SdkClientException.create("PKIX", new CertPathBuilderException("no path")));
        assertThat(untrusted).hasMessageContainingAll("not trusted", "AWS_CA_BUNDLE");
        assertThat(untrusted.retryable()).isFalse();
    }

    @Test
    void timeoutBecomesAMessage() {
        StorageException unreachable =
                failure(SdkClientException.create("Received an exception", new UnknownHostException("minio")));
        assertThat(unreachable).hasMessageContaining("cannot be reached (UnknownHostException: minio)");
        assertThat(unreachable.retryable()).isTrue();
    }
}
