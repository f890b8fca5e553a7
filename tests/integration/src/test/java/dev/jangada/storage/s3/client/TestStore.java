package dev.jangada.storage.s3.client;

import dev.jangada.s3server.S3Server;
import dev.jangada.testsupport.TestProcesses;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkResponse;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Provides one S3 server for all tests in a JVM, and creates clients for it. */
public final class TestStore {

    private static final S3Server SERVER = start();

    private TestStore() {}

    private static S3Server start() {
        Path directory = Path.of("target", "s3-" + ProcessHandle.current().pid());
        return TestProcesses.startShared(() -> S3Server.start(directory.toAbsolutePath()));
    }

    /** Returns a client whose requests are intercepted. */
    public static S3Client client(ExecutionInterceptor... between) {
        return client("secret", between);
    }

    public static S3Client client(String password, ExecutionInterceptor... between) {
        return client(SERVER.port(), password, between);
    }

    /** Returns a client that sends each request once. */
    static S3Client clientWithoutRetries() {
        return builder(SERVER.port(), "secret")
                .overrideConfiguration(settings -> settings.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .build();
    }

    private static S3ClientBuilder builder(int port, String password) {
        return S3Clients.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + port))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("test", password)));
    }

    static S3Client client(int port, String password, ExecutionInterceptor... between) {
        return builder(port, password)
                .overrideConfiguration(settings -> {
                    S3Clients.tryAgain(settings);
                    settings.addExecutionInterceptor(new WithoutUnfinished());
                    List.of(between).forEach(settings::addExecutionInterceptor);
                })
                .build();
    }

    /** Removes the server's temporary objects from listings. S3Proxy shows them during a write, but S3 does not. */
    private static final class WithoutUnfinished implements ExecutionInterceptor {
        private static final Pattern UNFINISHED = Pattern.compile(".*-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

        @Override
        public SdkResponse modifyResponse(Context.ModifyResponse context, ExecutionAttributes attributes) {
            return context.response() instanceof ListObjectsV2Response listing
                    ? listing.toBuilder()
                            .contents(listing.contents().stream()
                                    .filter(object ->
                                            !UNFINISHED.matcher(object.key()).matches())
                                    .toList())
                            .build()
                    : context.response();
        }
    }

    /** Returns the server's port. */
    public static int port() {
        return SERVER.port();
    }

    /** Returns the path of an object key. */
    public static String path(String key) {
        return "s3://" + S3Server.BUCKET + "/" + key;
    }

    /** Writes an object. */
    public static void put(S3Client client, String key, String content) {
        client.putObject(
                request -> request.bucket(S3Server.BUCKET).key(key),
                RequestBody.fromString(content, StandardCharsets.UTF_8));
    }

    /** Reads an object. */
    public static String get(S3Client client, String key) {
        return client.getObjectAsBytes(
                        request -> request.bucket(S3Server.BUCKET).key(key))
                .asString(StandardCharsets.UTF_8);
    }

    /** Returns the keys with a prefix, without the prefix. */
    public static List<String> keys(S3Client client, String prefix) {
        return client
                .listObjectsV2Paginator(
                        request -> request.bucket(S3Server.BUCKET).prefix(prefix))
                .contents()
                .stream()
                .map(S3Object::key)
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    /** Aborts the open uploads with a key prefix, as a lifecycle rule does. */
    public static void abortUploads(S3Client client, String prefix) {
        client
                .listMultipartUploadsPaginator(
                        request -> request.bucket(S3Server.BUCKET).prefix(prefix))
                .uploads()
                .stream()
                .filter(upload -> upload.key().startsWith(prefix))
                .forEach(upload -> client.abortMultipartUpload(request ->
                        request.bucket(S3Server.BUCKET).key(upload.key()).uploadId(upload.uploadId())));
    }

    /** Deletes all objects with a key prefix. */
    public static void clear(S3Client client, String prefix) {
        keys(client, prefix)
                .forEach(key -> client.deleteObject(
                        request -> request.bucket(S3Server.BUCKET).key(prefix + key)));
    }
}
