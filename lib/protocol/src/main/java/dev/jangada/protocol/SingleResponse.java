package dev.jangada.protocol;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Receives the only response of a call. Thread-safe. */
public class SingleResponse<A> implements StreamObserver<A> {
    /** Completes with the response, or fails with the error of the call. */
    protected final CompletableFuture<A> answer = new CompletableFuture<>();

    /** Starts a call by passing it an observer, and returns its response. */
    public static <A> CompletableFuture<A> of(Consumer<StreamObserver<A>> call) {
        SingleResponse<A> observer = new SingleResponse<>();
        call.accept(observer);
        return observer.answer;
    }

    @Override
    public final void onNext(A response) {
        answer.complete(response);
    }

    @Override
    public final void onError(Throwable error) {
        answer.completeExceptionally(error);
    }

    @Override
    public final void onCompleted() {
        answer.completeExceptionally(new IllegalStateException("the master sent no response"));
    }
}
