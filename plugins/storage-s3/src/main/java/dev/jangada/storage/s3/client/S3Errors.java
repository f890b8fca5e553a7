package dev.jangada.storage.s3.client;

import dev.jangada.common.Causes;
import dev.jangada.storage.StorageException;
import java.net.HttpURLConnection;
import java.security.cert.CertPathBuilderException;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Classifies SDK exceptions and translates them to user-facing messages. */
public final class S3Errors {

    private static final int PRECONDITION_FAILED = 412;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final int INSUFFICIENT_STORAGE = 507;

    private static final Set<String> REGION =
            Set.of("PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException");
    private static final Set<String> CLOCK = Set.of("RequestTimeTooSkewed", "RequestExpired");
    private static final Set<String> CREDENTIALS =
            Set.of("InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken");

    /** The errors below status 500 after which the same request may succeed. */
    private static final Set<String> TRANSIENT =
            Set.of("ConditionalRequestConflict", "OperationAborted", "RequestTimeout", "IncompleteBody", "BadDigest");

    private S3Errors() {}

    /**
     * Returns whether the request met a concurrent one, or did not arrive whole and in time. Also checks the status,
     * because a HEAD response has no error code.
     */
    static boolean isTransient(Throwable e) {
        return e instanceof AwsServiceException answer
                && (TRANSIENT.contains(code(answer))
                        || answer.statusCode() == HttpURLConnection.HTTP_CLIENT_TIMEOUT
                        || (answer.statusCode() == HttpURLConnection.HTTP_CONFLICT
                                && code(answer).isEmpty()));
    }

    /** Returns whether the object, upload or bucket does not exist. */
    public static boolean isAbsent(SdkException e) {
        return status(e) == HttpURLConnection.HTTP_NOT_FOUND;
    }

    /** Returns whether a conditional write failed because of its condition. Some stores report that as a conflict. */
    static boolean isWriteRefused(SdkException e) {
        return isConditionFailed(e) || (status(e) == HttpURLConnection.HTTP_CONFLICT && !TRANSIENT.contains(code(e)));
    }

    static boolean isConditionFailed(SdkException e) {
        return status(e) == PRECONDITION_FAILED;
    }

    /** Returns whether the store is throttling. Also checks the status, because a HEAD response has no error code. */
    static boolean isThrottling(Throwable e) {
        return e instanceof AwsServiceException answer
                && (answer.isThrottlingException() || answer.statusCode() == HttpURLConnection.HTTP_UNAVAILABLE);
    }

    public static boolean isForbidden(SdkException e) {
        return status(e) == HttpURLConnection.HTTP_FORBIDDEN;
    }

    /** Returns whether a storage's request failed because the store forbade it. */
    public static boolean isForbidden(StorageException e) {
        return e.getCause() instanceof SdkException cause && isForbidden(cause);
    }

    static boolean isBeyondEnd(SdkException e) {
        return status(e) == RANGE_NOT_SATISFIABLE;
    }

    /** Returns the HTTP status, or 0 if there was no response. */
    private static int status(SdkException e) {
        return e instanceof AwsServiceException answer ? answer.statusCode() : 0;
    }

    private static Optional<AwsErrorDetails> details(SdkException e) {
        return e instanceof AwsServiceException answer
                ? Optional.ofNullable(answer.awsErrorDetails())
                : Optional.empty();
    }

    /** Returns the store's error code, or an empty string if the response has none, as for HEAD requests. */
    private static String code(SdkException e) {
        return details(e).map(AwsErrorDetails::errorCode).orElse("");
    }

    /**
     * Translates a failed request to an exception with a user-facing message.
     *
     * @param tried the start of the message, such as "Cannot read s3://bucket/key"
     */
    public static StorageException failure(String tried, S3Location location, SdkException e) {
        int status = status(e);
        if (status == 0) {
            return withoutAnswer(tried, e);
        }
        if (status == INSUFFICIENT_STORAGE || code(e).endsWith("QuotaExceeded")) {
            return StorageException.full(
                    tried + ": the store responded with " + answer(e) + "; free some space there.", e);
        }
        if (status >= FIRST_SERVER_ERROR
                || status == TOO_MANY_REQUESTS
                || status == HttpURLConnection.HTTP_CONFLICT
                || isTransient(e)) {
            return StorageException.temporary(
                    tried + ": the store keeps responding with " + answer(e) + "; try again later.", e);
        }
        return StorageException.permanent(tried + ": " + reason(location, e) + ".", e);
    }

    /** Explains why the store rejected a request, and what to do. */
    private static String reason(S3Location location, SdkException e) {
        String code = code(e);
        int status = status(e);
        Optional<String> region = details(e)
                .map(AwsErrorDetails::sdkHttpResponse)
                .flatMap(response -> response.firstMatchingHeader("x-amz-bucket-region"));
        boolean isRefused = status == HttpURLConnection.HTTP_FORBIDDEN;
        if (REGION.contains(code) || (region.isPresent() && !isRefused && status != HttpURLConnection.HTTP_NOT_FOUND)) {
            return "the bucket is in "
                    + region.map(name -> "the region " + name).orElse("another region")
                    + "; set AWS_REGION to it for all workers";
        }
        if (code.equals("NoSuchBucket")) {
            return "there is no bucket " + location.bucket()
                    + "; check its name, and AWS_ENDPOINT_URL_S3 if it isn't one of Amazon's";
        }
        if (CLOCK.contains(code)) {
            return "the clock of this machine is wrong by minutes; synchronize it, preferably with NTP";
        }
        if (CREDENTIALS.contains(code)) {
            return "the store does not accept the credentials of this process (" + code
                    + "); give all workers valid credentials";
        }
        if (code.equals("InvalidObjectState")) {
            return "it is archived; restore it, and run the job again";
        }
        if (isRefused) {
            return "access is denied for the credentials of this process; grant the permission, or choose"
                    + " another location. If it is a Requester Pays bucket, name it in " + RequesterPays.VARIABLE
                    + " for all workers";
        }
        return status == HttpURLConnection.HTTP_NOT_FOUND
                ? "it does not exist; check its name"
                : "the store responded with " + answer(e) + "; look up this error in its documentation";
    }

    private static String answer(SdkException e) {
        String message = details(e).map(AwsErrorDetails::errorMessage).orElse("");
        return status(e) + " " + code(e) + (message.isEmpty() ? "" : " '" + message + "'");
    }

    /** Returns whether no known authority has signed the server's certificate. */
    private static boolean isUntrusted(SdkException e) {
        return Causes.root(e) instanceof CertPathBuilderException;
    }

    private static StorageException withoutAnswer(String tried, SdkException e) {
        Optional<ClientProblem> problem = ClientProblem.of(e);
        if (problem.isPresent()) {
            String message = tried + ": " + problem.get().getMessage() + ".";
            return problem.get().isRetryable()
                    ? StorageException.temporary(message, e)
                    : StorageException.permanent(message, e);
        }
        if (isUntrusted(e)) {
            return StorageException.permanent(
                    tried + ": the certificate of the store is not trusted ("
                            + Causes.root(e).getMessage() + "); name the file of its authority in " + CaBundle.VARIABLE
                            + " for all workers.",
                    e);
        }
        Throwable cause = Causes.root(e);
        return StorageException.temporary(
                tried + ": the store cannot be reached (" + cause.getClass().getSimpleName() + ": " + cause.getMessage()
                        + "); check the network, and AWS_ENDPOINT_URL_S3 if it isn't Amazon's.",
                e);
    }
}
