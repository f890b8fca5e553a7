package dev.jangada.storage.s3;

import dev.jangada.storage.StorageException;
import java.io.IOException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/** Runs an action before the n-th request of a client. Its other requests wait meanwhile. Thread-safe. */
public final class Before implements ExecutionInterceptor {

    /** An action between two requests. */
    @FunctionalInterface
    public interface Event {
        void happen() throws IOException;
    }

    /** Simulates the death of a process. It is an Error so that production code does not handle it. */
    public static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    private final Event event;
    private final boolean isFatal;
    private int left;

    private Before(int n, Event event, boolean isFatal) {
        this.left = n;
        this.event = event;
        this.isFatal = isFatal;
    }

    public static Before pause(int n, Event event) {
        return new Before(n, event, false);
    }

    /** Stops the n-th request and all later ones. */
    public static Before crash(int n) {
        return new Before(n, () -> {}, true);
    }

    @Override
    public synchronized void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
        if (--left == 0) {
            must(event);
        }
        if (isFatal && hasHappened()) {
            throw new Crash();
        }
    }

    public synchronized boolean hasHappened() {
        return left <= 0;
    }

    /** Returns whether the work ends without a crash or a failure of the storage. */
    public static boolean succeeds(Event work) throws IOException {
        try {
            work.happen();
            return true;
        } catch (Crash | StorageException e) {
            return false;
        }
    }

    /** Runs work with checked exceptions inside an interceptor or an observer. */
    public static void must(Event work) {
        try {
            work.happen();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
