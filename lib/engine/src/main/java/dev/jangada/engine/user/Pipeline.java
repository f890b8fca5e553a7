package dev.jangada.engine.user;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.RecordLocation;
import dev.jangada.engine.task.SkipMode;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.planner.join.BatchingOperator;
import dev.jangada.planner.join.InputTracker;
import dev.jangada.planner.transform.LimitOperator;
import dev.jangada.planner.transform.RequireValueStage;
import dev.jangada.planner.transform.TaskOperators;
import dev.jangada.planner.transform.Throwables;
import dev.jangada.planner.transform.Transform;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The chain of operators in one task attempt. In a map task it leads from the input to the shuffle or the output;
 * in a reduce task it follows the reduce function. Owned by the task's thread.
 *
 * <p>Call {@link #open}, pass each record to the operator that it returns, and call {@link #finish} before the
 * output is committed. Use try-with-resources, so that the operators are also closed after a failure.
 */
public final class Pipeline implements AutoCloseable {
    private final List<Transform> transforms;
    private final FailureLatch latch;
    private final TaskOperators operators;

    /** In the order in which records flow. */
    private final Deque<BatchingOperator> batching = new ArrayDeque<>();

    /** The operator of each transform, and then the end of the chain. */
    private final List<Operator<Object, Object>> chain = new ArrayList<>();

    private @Nullable LimitOperator limit;

    /** Creates a pipeline that does not check its functions. It runs no user code. */
    public Pipeline(List<Transform> transforms, FailureLatch latch) {
        this(transforms, latch, new TaskOperators((operator, transform) -> operator));
    }

    /** Creates a pipeline whose operators may have checks. */
    public Pipeline(List<Transform> transforms, FailureLatch latch, TaskOperators operators) {
        this.operators = operators;
        this.transforms = transforms;
        this.latch = latch;
    }

    /** Returns the location of the records that leave a chain of transforms. */
    public static RecordLocation locationAfter(List<Transform> transforms, RecordLocation input) {
        return transforms.stream().allMatch(Transform::keepsLocation) ? input : RecordLocation.NONE;
    }

    /**
     * Creates and opens the operators.
     *
     * @param sink receives the output of the last transform; it is not opened, finished or closed
     * @param context the context of the input records
     * @return the first operator
     */
    public Operator<Object, Object> open(Operator<Object, Object> sink, TaskContext context)
            throws IOException, TaskException {
        int lastLocated =
                (int) transforms.stream().takeWhile(Transform::keepsLocation).count();
        TaskContext unlocated = new UnlocatedTaskContext(context);
        Operator<Object, Object> next = transforms.isEmpty() ? sink : RequireValueStage.before(sink);
        chain.add(next);
        for (int i = transforms.size() - 1; i >= 0; i--) {
            TaskContext own = i <= lastLocated ? context : unlocated;
            Operator<Object, Object> operator = operators.create(transforms.get(i), next);
            try {
                operators.open(operator, own, collector(next, own));
            } catch (Throwable e) {
                throw failure(e);
            }
            if (operator instanceof BatchingOperator able) {
                batching.addFirst(able);
            } else if (operator instanceof LimitOperator found) {
                limit = found;
            }
            next = operator;
            chain.add(0, operator);
        }
        latch.check();
        return next;
    }

    /** Returns the open operator that receives the records after a number of transforms. */
    public Operator<Object, Object> operatorAfter(int count) {
        return chain.get(count);
    }

    /**
     * Lets the open operators hold back records until {@link #drain} is called. It has no effect if there is a
     * user-defined operator, which may emit records that belong to no input record.
     */
    public void enableBatches(InputTracker tracker) {
        if (!Transform.anyUserDefined(transforms)) {
            batching.forEach(operator -> operator.enableBatches(tracker));
        }
    }

    /** Returns whether a limit in the chain has all its records, so that further input would change no result. */
    public boolean isSatisfied() {
        return limit != null && limit.isSatisfied();
    }

    /** Processes the records that operators hold back. */
    public void drain() throws Exception {
        for (BatchingOperator operator : batching) {
            operator.drain();
        }
    }

    /** Returns a collector for user code that passes records to an operator. */
    public Collector<Object> collector(Operator<Object, Object> next, TaskContext context) {
        return new GuardedCollector(next, context, latch);
    }

    /**
     * Returns the skip mode for a task with this pipeline. The listener lets a worker attribute a crash of the JVM to
     * the current record. It is removed if a user-defined operator could have crashed on a buffered record.
     */
    public SkipMode restrict(SkipMode skipMode) {
        return Transform.anyUserDefined(transforms)
                ? new SkipMode(skipMode.positions(), SkipMode.Listener.NONE)
                : skipMode;
    }

    /**
     * Throws if a user-defined operator, or a function after it, has failed. Call this before attributing a failure to
     * the current record, because the operator may have failed on a record that it buffered earlier.
     *
     * @param current describes the current record or key
     */
    public void checkOperators(String current) throws UserCodeException {
        Optional<TaskOperators.Failure> failure = operators.failure();
        if (failure.isPresent()) {
            throw UserCodeException.of(
                    failure.get().describeAt(current), failure.get().cause());
        }
    }

    /** Finishes and closes the operators after the last record. */
    public void finish() throws IOException, TaskException {
        latch.check();
        try {
            operators.finish();
        } catch (Throwable e) {
            throw failure(e);
        }
        Optional<Throwable> closing = operators.close();
        if (closing.isPresent()) {
            throw failure(closing.get());
        }
        latch.check();
    }

    private UserCodeException failure(Throwable thrown) throws IOException, TaskException {
        latch.check();
        return operators
                .failure()
                .map(failure -> UserCodeException.of(failure.description(), failure.cause()))
                .orElseGet(() -> thrown instanceof JobDefinitionException
                        ? new UserCodeException(String.valueOf(thrown.getMessage()), thrown)
                        : UserCodeException.of("an operator failed", thrown));
    }

    /** Closes the operators, unless {@link #finish} has done so. */
    @Override
    public void close() throws UserCodeException {
        Optional<Throwable> closing = operators.close();
        if (closing.isPresent()) {
            throw UserCodeException.of("an operator failed during close()", closing.get());
        }
    }

    private static final class GuardedCollector implements Collector<Object> {
        private final Operator<Object, Object> next;
        private final TaskContext context;
        private final FailureLatch latch;

        GuardedCollector(Operator<Object, Object> next, TaskContext context, FailureLatch latch) {
            this.next = next;
            this.context = context;
            this.latch = latch;
        }

        @Override
        public TaskContext context() {
            return context;
        }

        @Override
        public void emit(Object record) {
            latch.checkThread();
            try {
                next.accept(record);
            } catch (Error e) {
                throw latch.thrownByEmit(e);
            } catch (Exception e) {
                throw Throwables.<RuntimeException>unchecked(latch.thrownByEmit(e));
            }
        }
    }
}
