package dev.jangada.storage.s3;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/** Lets the store process every request, but drops every second response. */
public final class DroppedResponses implements ExecutionInterceptor {
    private final String operation;
    private final boolean isTriedAgain;
    private final AtomicInteger answers = new AtomicInteger();

    public DroppedResponses(String operation, boolean isTriedAgain) {
        this.operation = operation;
        this.isTriedAgain = isTriedAgain;
    }

    @Override
    public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes attributes) {
        boolean isMeant = context.request().getClass().getSimpleName().equals(operation + "Request");
        if (isMeant && context.httpResponse().isSuccessful() && answers.getAndIncrement() % 2 == 0) {
            throw isTriedAgain
                    ? SdkClientException.create("lost", new IOException("lost"))
                    : SdkClientException.create("lost");
        }
    }

    /** Returns the number of responses, including dropped ones. */
    public int answers() {
        return answers.get();
    }

    @Override
    public String toString() {
        return operation + (isTriedAgain ? ", tried again" : "");
    }
}
