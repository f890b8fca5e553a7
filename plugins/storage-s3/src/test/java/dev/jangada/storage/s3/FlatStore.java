package dev.jangada.storage.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Answers the SDK's reading requests from memory. The test servers store files, so they cannot hold both {@code d} and
 * {@code d/x}. Set the fields before the first request.
 */
final class FlatStore implements SdkHttpClient {

    final NavigableMap<String, String> objects = new ConcurrentSkipListMap<>();
    final AtomicInteger listings = new AtomicInteger();
    int pageSize = 1_000;

    /** Whether each listing starts with an empty page, as it does among many delete markers. */
    boolean startsEmpty;

    /** Whether truncated pages have a token. They have none in a store without ListObjectsV2. */
    boolean continues = true;

    /** Whether a missing key is forbidden, as in Ceph for credentials that may list only some prefixes. */
    boolean forbidsMissingKeys;

    Predicate<String> mayList = prefix -> true;
    Predicate<String> mayRead = key -> true;

    /** Adds objects that are not empty. */
    FlatStore with(String... keys) {
        List.of(keys).forEach(key -> objects.put(key, "x"));
        return this;
    }

    FlatStore withEmpty(String... keys) {
        List.of(keys).forEach(key -> objects.put(key, ""));
        return this;
    }

    S3Client client() {
        return S3Client.builder()
                .httpClient(this)
                .endpointOverride(URI.create("http://127.0.0.1:1"))
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .build();
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() {
                return answer(request.httpRequest());
            }

            @Override
            public void abort() {}
        };
    }

    private HttpExecuteResponse answer(SdkHttpRequest request) {
        if (!parameter(request, "list-type").isEmpty()) {
            listings.incrementAndGet();
            return mayList.test(parameter(request, "prefix"))
                    ? response(200, page(request))
                    : error(403, "AccessDenied");
        }
        String key = request.getUri().getPath().substring("/b/".length());
        String content = objects.get(key);
        if (!mayRead.test(key) || (content == null && (forbidsMissingKeys || !mayList.test(key)))) {
            return request.method() == SdkHttpMethod.HEAD ? response(403, "") : error(403, "AccessDenied");
        }
        return content == null ? response(404, "") : response(200, content);
    }

    private String page(SdkHttpRequest request) {
        String prefix = parameter(request, "prefix");
        String token = parameter(request, "continuation-token");
        String limit = parameter(request, "max-keys");
        boolean isEncoded = parameter(request, "encoding-type").equals("url");
        UnaryOperator<String> text = key -> isEncoded ? URLEncoder.encode(key, UTF_8) : key;
        List<String> keys = objects.tailMap(prefix).keySet().stream()
                .takeWhile(key -> key.startsWith(prefix))
                .map(key -> parameter(request, "delimiter").isEmpty() || key.indexOf('/', prefix.length()) < 0
                        ? key
                        : key.substring(0, key.indexOf('/', prefix.length()) + 1))
                .distinct()
                .toList();
        int from = token.isEmpty() ? 0 : Integer.parseInt(token);
        int size = limit.isEmpty() ? pageSize : Math.min(pageSize, Integer.parseInt(limit));
        int to = startsEmpty && token.isEmpty() ? 0 : Math.min(keys.size(), from + size);
        StringBuilder xml = new StringBuilder("<ListBucketResult><IsTruncated>" + (to < keys.size()) + "</IsTruncated>")
                .append(to < keys.size() && continues ? element("NextContinuationToken", "" + to) : "")
                .append(isEncoded ? element("EncodingType", "url") : "");
        for (String key : keys.subList(from, to)) {
            String content = objects.get(key);
            xml.append(
                    content == null
                            ? element("CommonPrefixes", element("Prefix", text.apply(key)))
                            : element(
                                    "Contents",
                                    element("Key", text.apply(key))
                                            + element("Size", "" + content.length())
                                            + element("ETag", "e")));
        }
        return xml + "</ListBucketResult>";
    }

    private static String element(String name, String content) {
        return "<" + name + ">" + content + "</" + name + ">";
    }

    private static String parameter(SdkHttpRequest request, String name) {
        return request.firstMatchingRawQueryParameter(name).orElse("");
    }

    private static HttpExecuteResponse error(int status, String code) {
        return response(status, element("Error", element("Code", code)));
    }

    private static HttpExecuteResponse response(int status, String body) {
        byte[] bytes = body.getBytes(UTF_8);
        return HttpExecuteResponse.builder()
                .response(SdkHttpResponse.builder()
                        .statusCode(status)
                        .putHeader("Content-Length", "" + bytes.length)
                        .putHeader("ETag", "e")
                        .build())
                .responseBody(AbortableInputStream.create(new ByteArrayInputStream(bytes)))
                .build();
    }

    @Override
    public void close() {}
}
