package dev.jangada.engine.user;

import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.FailureLatch;

/**
 * A specialized emitter for text keys with aggregated numbers, as in word count.
 *
 * <p>It is a separate class for the JIT compiler. HotSpot inlines {@code emit} into the user's loop, and eliminates the
 * allocation of the view, only if the compiled method is smaller than 2,500 bytes (5,000 in executors). Other jobs and
 * the warm-up must not add code paths to it.
 */
final class TextCountEmitter extends PairEmitter {

    /** Whether every pair counts as 1, regardless of its value. */
    private final boolean ones;

    private final FailureLatch latch;

    TextCountEmitter(
            PairEncoding form,
            PairConsumer consumer,
            TaskContext context,
            CancellationCheck cancellation,
            FailureLatch latch) {
        super(form, consumer, context, cancellation, latch);
        this.ones = form.mode() == ValueMode.COUNT;
        this.latch = latch;
    }

    @Override
    public void emit(Object key, int value) {
        if (key instanceof Utf8 view) {
            emit(view, (long) value);
        } else {
            super.emit(key, value); // Reports the type mismatch.
        }
    }

    @Override
    public void emit(Utf8 key, long value) {
        latch.checkThread();
        take(key.bytes(), key.offset(), key.length(), ones ? 1 : value);
    }
}
