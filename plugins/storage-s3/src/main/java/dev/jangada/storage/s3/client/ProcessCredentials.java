package dev.jangada.storage.s3.client;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;

/** The credentials of this process, from the SDK's usual sources. A failure says why there are none. Thread-safe. */
public final class ProcessCredentials implements AwsCredentialsProvider {

    /** What precedes the reason of each source in the SDK's message. */
    private static final Pattern SOURCE = Pattern.compile("(?s)(?:^.*? : \\[|, )\\w+Provider\\(.*?\\): ");

    /** The reasons of sources that nobody has configured, and the SDK's description of all profiles. */
    private static final Pattern NOISE = Pattern.compile("(?s)^(Unable to load credentials from system settings"
            + "|Either the environment variable AWS_WEB_IDENTITY|Cannot fetch credentials from container - neither).*"
            + "|: ProfileFile\\(.*|\\.?]?$");

    private static final String HTTP_SERVICE = SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property();

    /** The HTTP client of the SDK's own calls for SSO and for roles. It trusts the {@link CaBundle}. */
    public static final class HttpService implements SdkHttpService {
        @Override
        public SdkHttpClient.Builder<?> createHttpClientBuilder() {
            return CaBundle.httpClient();
        }
    }

    private final AwsCredentialsProvider sources =
            DefaultCredentialsProvider.builder().build();

    private volatile boolean hasSucceeded;

    @Override
    public AwsCredentials resolveCredentials() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        // The SDK finds its modules for SSO and STS through this loader, which may be a job's.
        thread.setContextClassLoader(ProcessCredentials.class.getClassLoader());
        try {
            AwsCredentials credentials = hasSucceeded ? sources.resolveCredentials() : resolveFirst();
            hasSucceeded = true;
            return credentials;
        } catch (RuntimeException e) {
            if (System.getenv("AWS_CONTAINER_AUTHORIZATION_TOKEN") != null) {
                throw ClientProblem.temporary(
                        "the credentials for S3 were not renewed (" + reasons(e) + "); see the worker's log", e);
            } else if (hasSucceeded) {
                throw ClientProblem.temporary(
                        "the credentials for S3 were not renewed (" + reasons(e)
                                + "); check their source, or run aws sso login again",
                        e);
            }
            throw ClientProblem.permanent(
                    "this process has no credentials for S3 (" + reasons(e) + "); set AWS_ACCESS_KEY_ID and"
                            + " AWS_SECRET_ACCESS_KEY, a profile or a role for all workers, or run aws sso login",
                    e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /**
     * The sources make their clients on first use, and only a system property can give those another HTTP client. It is
     * set no longer than that, because a job's own copy of the SDK could not load the class.
     */
    private AwsCredentials resolveFirst() {
        synchronized (ProcessCredentials.class) {
            if (System.getProperty(HTTP_SERVICE) != null || CaBundle.file().isEmpty()) {
                return sources.resolveCredentials();
            }
            System.setProperty(HTTP_SERVICE, HttpService.class.getName());
            try {
                return sources.resolveCredentials();
            } finally {
                System.clearProperty(HTTP_SERVICE);
            }
        }
    }

    private static String reasons(RuntimeException e) {
        return SOURCE.splitAsStream(String.valueOf(e.getMessage()))
                .map(reason -> NOISE.matcher(reason).replaceAll(""))
                .filter(reason -> !reason.isEmpty())
                .collect(Collectors.joining("; "));
    }
}
