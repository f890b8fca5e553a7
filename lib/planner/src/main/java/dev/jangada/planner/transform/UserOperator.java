package dev.jangada.planner.transform;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.pipe.CommandException;
import dev.jangada.pipe.CommandScope;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs an operator from {@code DataSet.transform} and enforces the contract of {@link Operator}. The engine and
 * {@code LocalRun} share this class, so that they apply the same rules. Owned by the task's thread.
 *
 * <p>The first failure is remembered. The operator may have lost buffered records by then, so the attempt must
 * fail even if user code catches the exception.
 */
final class UserOperator implements Operator<Object, Object> {
    private final Transform.UserDefined transform;
    private @Nullable Operator<Object, Object> operator;
    private Phase phase = Phase.OPEN;
    private TaskOperators.@Nullable Failure failure;

    /** The method of the operator that is running, or that ran last. */
    private enum Phase {
        OPEN,
        ACCEPT,
        FINISH,
        CLOSE
    }

    UserOperator(Transform.UserDefined transform) {
        this.transform = transform;
    }

    Optional<TaskOperators.Failure> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public void open(TaskContext context, Collector<Object> out) throws Exception {
        try {
            Operator<Object, Object> created = transform.factory().get();
            if (created == null) {
                throw new IllegalArgumentException("the factory returned null: return a new operator");
            }
            operator = created;
            Output output = new Output(context, out);
            created.open(output, output);
        } catch (Throwable e) {
            fail("", e);
            throw e;
        }
        checkNotFailed();
    }

    @Override
    public void accept(Object record) throws Exception {
        checkNotFailed();
        phase = Phase.ACCEPT;
        try {
            Objects.requireNonNull(operator).accept(record);
        } catch (Throwable e) {
            fail("", e);
            throw e;
        }
        checkNotFailed();
    }

    @Override
    public void finish() throws Exception {
        checkNotFailed();
        phase = Phase.FINISH;
        try {
            Objects.requireNonNull(operator).finish();
        } catch (Throwable e) {
            fail("", e);
            throw e;
        }
        checkNotFailed();
    }

    @Override
    public void close() throws Exception {
        boolean hadFailed = failure != null;
        phase = Phase.CLOSE;
        try {
            if (operator != null) {
                operator.close();
            }
        } catch (Throwable e) {
            fail("", e);
            throw e;
        }
        if (!hadFailed) {
            checkNotFailed();
        }
    }

    private void fail(String prefix, Throwable cause) {
        if (failure == null) {
            String during = " during " + phase.name().toLowerCase(Locale.ROOT) + "()";
            failure = new TaskOperators.Failure(
                    cause instanceof CommandException
                            ? transform.callSite() + " failed"
                            : prefix + transform.callSite() + " failed" + during,
                    cause);
        }
    }

    private void checkNotFailed() {
        if (failure != null) {
            throw new IllegalStateException(failure.description());
        }
    }

    /** The collector and the context that the user's operator receives. */
    private final class Output implements Collector<Object>, TaskContext {
        private final TaskContext context;
        private final Collector<Object> out;

        Output(TaskContext context, Collector<Object> out) {
            this.context = context;
            this.out = out;
        }

        @Override
        public void emit(@Nullable Object record) {
            if (phase == Phase.CLOSE) {
                throw reject("an operator cannot emit in close(): emit the remaining records in finish()");
            } else if (record == null) {
                throw reject("the operator emitted null: to drop a record, emit nothing");
            }
            try {
                out.emit(record);
            } catch (Throwable e) {
                fail("a function after ", e);
                throw e;
            }
        }

        private IllegalStateException reject(String message) {
            IllegalStateException rejection = new IllegalStateException(message);
            fail("", rejection);
            return rejection;
        }

        @Override
        public TaskContext context() {
            return this;
        }

        @Override
        public boolean hasLocation() {
            return phase == Phase.ACCEPT && context.hasLocation();
        }

        @Override
        public String file() {
            return duringAccept("file()").file();
        }

        @Override
        public long offset() {
            return duringAccept("offset()").offset();
        }

        @Override
        public long lineNumber() {
            return duringAccept("lineNumber()").lineNumber();
        }

        @Override
        public void count(String name, long n) {
            context.count(name, n);
        }

        @Override
        public String gpus() {
            return CommandScope.current().variables().getOrDefault(CommandScope.GPUS_VARIABLE, "");
        }

        private TaskContext duringAccept(String method) {
            if (phase != Phase.ACCEPT) {
                throw new IllegalStateException(
                        method + " is available only during accept(), when there is a current record");
            }
            return context;
        }
    }
}
