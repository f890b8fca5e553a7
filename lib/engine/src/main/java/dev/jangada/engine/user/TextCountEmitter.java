package dev.jangada.engine.user;

import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.FailureLatch;

/**
 * Emits texts with numbers that are aggregated, as when words are counted.
 *
 * <p>A class of its own for the compiler's sake: it takes {@code emit} into the loop of the job's function, where a view then is
 * no object, only if {@code emit} was compiled to less than 2,500 bytes before (5,000 in executors). What other jobs have emitted
 * in the JVM, or its warm-up, must not add to that.
 */
final class TextCountEmitter extends PairEmitter {

    /** Whether each text counts one, whatever comes with it. */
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
            super.emit(key, value); // which says what is wrong with it
        }
    }

    @Override
    public void emit(Utf8 key, long value) {
        latch.checkThread();
        take(key.bytes(), key.offset(), key.length(), ones ? 1 : value);
    }
}
