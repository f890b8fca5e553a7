package dev.jangada.storage.s3.client;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * Accepts the charges of Requester Pays buckets, which deny any other request. Any user can name a bucket in a job, so
 * the operator lists those that the worker may pay for. Immutable.
 */
public final class RequesterPays implements ExecutionInterceptor {

    /** The environment variable that lists the buckets, separated by commas. */
    public static final String VARIABLE = "JANGADA_S3_REQUESTER_PAYS";

    private final Set<String> buckets;

    RequesterPays(String list) {
        this.buckets =
                Pattern.compile(",").splitAsStream(list).map(String::strip).collect(Collectors.toUnmodifiableSet());
    }

    static RequesterPays ofEnvironment() {
        return new RequesterPays(System.getenv().getOrDefault(VARIABLE, ""));
    }

    @Override
    public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
        return context.request()
                        .getValueForField("Bucket", String.class)
                        .filter(buckets::contains)
                        .isPresent()
                ? context.httpRequest().toBuilder()
                        .putHeader("x-amz-request-payer", "requester")
                        .build()
                : context.httpRequest();
    }
}
