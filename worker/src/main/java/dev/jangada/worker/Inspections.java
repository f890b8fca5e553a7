package dev.jangada.worker;

import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.executor.Executor;
import dev.jangada.worker.inspect.DataPreview;
import dev.jangada.worker.inspect.ProfileStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Answers the leader's queries for profiles, thread dumps and data, and bounds their cost. Thread-safe. */
final class Inspections {
    private static final int MAX_CONCURRENT = 3;
    private static final long TIMEOUT_MILLIS = 11_000;

    /** An executor runs the code of a job, which can forge an answer of any size. */
    private static final int MAX_ANSWER_BYTES = 1 << 20;

    private final ProfileStore profiles = new ProfileStore();
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT);
    private volatile @Nullable Executor executor;

    ProfileStore profiles() {
        return profiles;
    }

    /** Returns a listener that stores profiles and passes all other events on. */
    AttemptListener storingProfiles(AttemptListener listener) {
        return event -> {
            if (event.hasProfile()) {
                profiles.add(event.getProfile());
            } else {
                listener.accept(event);
            }
        };
    }

    /** Sets the executor of the current epoch. */
    void use(Executor current) {
        executor = current;
    }

    CompletableFuture<InspectionAnswer> answer(Inspection query) {
        return find(query)
                .thenApply(answer -> answer.getSerializedSize() <= MAX_ANSWER_BYTES
                        ? answer
                        : DataPreview.refusal(ErrorCode.LIMIT, "the answer is too large"))
                .exceptionally(
                        failure -> DataPreview.refusal(ErrorCode.OVERLOADED, "the executor did not answer: " + failure))
                .thenApply(answer -> answer.toBuilder().setId(query.getId()).build());
    }

    private CompletableFuture<InspectionAnswer> find(Inspection query) {
        Executor current = executor;
        if (query.hasProfile()) {
            return CompletableFuture.supplyAsync(() -> InspectionAnswer.newBuilder()
                    .setProfile(profiles.find(query.getProfile()))
                    .build());
        } else if (current == null || !permits.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    DataPreview.refusal(ErrorCode.OVERLOADED, "the worker is busy with other queries"));
        }
        return CompletableFuture.completedFuture(query)
                .thenCompose(asked -> current.inspect(asked).orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
                .whenComplete((answer, failure) -> permits.release());
    }
}
