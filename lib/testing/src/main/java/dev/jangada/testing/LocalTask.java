package dev.jangada.testing;

import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.CounterNames;
import dev.jangada.planner.graph.CountingScope;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.transform.TaskOperators;
import dev.jangada.planner.transform.Throwables;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One simulated task of a {@link LocalRun}. It has its own copy of the job graph, calls the user functions, and serves
 * as their context. Its emitters and counters work only on the creating thread and until the task ends.
 */
final class LocalTask implements TaskContext {
    private final Thread owner = Thread.currentThread();
    private final ProgramGraph program;
    private final JobGraph graph;
    private final SortedMap<String, Long> counters;
    private final BroadcastValue.Context broadcastContext;
    private final TaskOperators operators;
    private @Nullable InputLocation currentLocation;
    private volatile boolean ended;
    /** A failure that ends the run even if user code catches it. */
    private volatile @Nullable LocalRunException failure;

    /** An exception that {@code emit} has thrown. It must leave the function that called {@code emit}. */
    private @Nullable Throwable emitFailure;

    LocalTask(ProgramGraph program, SortedMap<String, Long> counters, MaterializedResults computed) {
        this.program = program;
        this.graph = program.redefine();
        this.operators = new TaskOperators(graph::checked);
        this.counters = counters;
        this.broadcastContext = new BroadcastValue.Context() {
            @Override
            public boolean isVisible(BroadcastValue<?> value) {
                return computed.isVisible(value);
            }

            @Override
            public int completedIterations() {
                return computed.completedIterations();
            }

            @Override
            public long counterValue(String counter) {
                return computed.counterValue(counter);
            }

            @Override
            public List<Object> elements(Node node) {
                return computed.elements(program.graph().nodes().get(graph.number(node)));
            }

            @Override
            public WriteOnceStore writeOnceStore() {
                return computed.writeOnceStore();
            }
        };
        graph.bind(broadcastContext);
    }

    /** Tests this task's copy of a loop's stop conditions against the iteration that has just ended. */
    boolean shouldStop(Node.Loop loop, int iteration) {
        graph.bind(broadcastContext);
        try {
            return graph.shouldStop(own(loop));
        } catch (Throwable e) {
            throw new LocalRunException(
                    "the stop condition of the loop failed after iteration " + iteration + ": "
                            + Throwables.describe(e),
                    e);
        }
    }

    /** Returns this task's copy of a sink, whose format can read broadcast variables. */
    SinkNode sink(int index) {
        return graph.sinks().get(index);
    }

    /** Returns this task's copy of a node of the reference graph. */
    @SuppressWarnings("unchecked") // ProgramGraph.redefine has compared the fingerprints.
    <N extends Node> N own(N node) {
        return (N) graph.nodes().get(program.graph().number(node));
    }

    /** Returns this task's copy of the transform that names the outputs of a sink, if there is one. */
    Optional<Transform> naming(int end) {
        return graph.sinks().get(end).naming();
    }

    /** Sets the location of the next record. */
    void moveTo(@Nullable InputLocation next) {
        currentLocation = next;
    }

    /** Returns the location of the current record, or null after a grouping or a join. */
    @Nullable
    InputLocation location() {
        return currentLocation;
    }

    void end() {
        ended = true;
        CountingScope.open(graph.broadcastValues(), this::add).close(); // Reports unused counters as 0.
    }

    /** Calls user functions with a record or a key. {@code failed} supplies the start of the failure message. */
    void call(Operator<Object, Object> functions, Object element, Supplier<String> failed) {
        try {
            count(functions, element);
        } catch (Throwable e) {
            IllegalStateException misuse = EngineAccess.takeMisuse();
            check();
            if (e instanceof LocalRunException known) {
                throw known;
            }
            Optional<TaskOperators.Failure> inOperator = operators.failure();
            Throwable cause = inOperator.map(TaskOperators.Failure::cause).orElse(e);
            String prefix = inOperator
                    .map(each -> currentLocation == null ? each.description() : each.describeAt(currentLocation))
                    .orElseGet(failed);
            Object what = cause instanceof JobDefinitionException || cause instanceof BadRecordException
                    ? cause.getMessage()
                    : Throwables.describe(cause);
            throw new LocalRunException(prefix + ": " + what + (misuse == null ? "" : usedAt(misuse)), cause);
        }
        IllegalStateException misuse = EngineAccess.takeMisuse();
        if (misuse != null) {
            throw new LocalRunException(
                    "the job's code caught and ignored a fatal exception: " + misuse.getMessage() + usedAt(misuse),
                    misuse);
        }
        check();
        if (emitFailure != null && operators.failure().isEmpty()) {
            throw new LocalRunException(Throwables.caughtFromEmit(emitFailure), emitFailure);
        }
    }

    TaskOperators operators() {
        return operators;
    }

    /** A call of user code that takes no record. */
    @FunctionalInterface
    interface Action {
        void run() throws Exception;
    }

    /** Opens, finishes or closes operators, with the same checks as {@link #call}. */
    void callOperators(Action action) {
        call(unused -> action.run(), action, () -> "an operator failed");
    }

    /** Closes the operators after a failure, and adds any further exception to that failure. */
    void closeOperatorsAfter(Throwable thrown) {
        try (CountingScope unused = CountingScope.open(graph.broadcastValues(), this::add)) {
            operators.close().filter(closing -> closing != thrown).ifPresent(thrown::addSuppressed);
        }
    }

    /** Calls user code, whose counters then add to those of this task. */
    void count(Operator<Object, Object> functions, Object element) throws Exception {
        CountingScope scope = CountingScope.open(graph.broadcastValues(), this::add);
        try {
            functions.accept(element);
        } finally {
            scope.close();
            if (failure == null) {
                failure = scope.failure().map(LocalRunException::new).orElse(null);
            }
        }
    }

    private void check() {
        LocalRunException known = failure;
        if (known != null) {
            throw known;
        }
    }

    /** Describes the line of user code that used an expired text view. */
    private static String usedAt(IllegalStateException misuse) {
        for (StackTraceElement call : misuse.getStackTrace()) {
            String type = call.getClassName();
            if (!type.startsWith("dev.jangada.api.")
                    && !type.startsWith("dev.jangada.common.")
                    && !type.startsWith("dev.jangada.planner.")
                    && !type.startsWith("java.")
                    && !type.startsWith("jdk.")) {
                return " (it was used at " + call.getFileName() + ":" + call.getLineNumber() + ")";
            }
        }
        return "";
    }

    /** Records a failure that ends the run even if user code catches the returned exception. */
    LocalRunException fail(String message) {
        LocalRunException thrown = new LocalRunException(message);
        if (failure == null) {
            failure = thrown;
        }
        return thrown;
    }

    void checkUse() {
        if (Thread.currentThread() != owner) {
            throw fail("the job's code used an emitter, a counter or the"
                    + " values of a key from another thread ("
                    + Thread.currentThread().getName()
                    + "): return the results from that thread, and emit them"
                    + " in the thread that called the function");
        } else if (ended) {
            throw new LocalRunException("the job's code used an emitter, a counter or values from an"
                    + " earlier call or attempt: use only the objects passed to the"
                    + " current call, and do not store them in a static field");
        }
    }

    /** Returns a collector that passes a function's output to the next function. */
    Collector<Object> output(Operator<Object, Object> next) {
        return new Collector<>() {
            @Override
            public void emit(Object element) {
                checkUse();
                try {
                    next.accept(element);
                } catch (Exception | Error e) {
                    emitFailure = e;
                    throw LocalTask.<RuntimeException>unchecked(e);
                }
            }

            @Override
            public TaskContext context() {
                return LocalTask.this;
            }
        };
    }

    /** Rethrows a checked exception of a later function through an earlier one, which cannot declare it. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <E extends Throwable> E unchecked(Throwable e) throws E {
        throw (E) e;
    }

    private InputLocation currentLocation(String method) {
        checkUse();
        if (currentLocation == null) {
            throw new IllegalStateException(method
                    + " is not available after a grouping, a join or a transform: read it earlier and keep"
                    + " it in the record");
        }
        return currentLocation;
    }

    @Override
    public boolean hasLocation() {
        return currentLocation != null;
    }

    @Override
    public String file() {
        String file = currentLocation("file()").file();
        if (file.isEmpty()) {
            throw new IllegalStateException("file() is not known: the source of the job is generated");
        }
        return file;
    }

    @Override
    public long offset() {
        return currentLocation("offset()").offset();
    }

    @Override
    public long lineNumber() {
        long line = currentLocation("lineNumber()").line();
        if (line == 0) {
            throw new IllegalStateException("lineNumber() is not known: read with Text.numberedLines()");
        }
        return line;
    }

    @Override
    public void count(String name, long n) {
        checkUse();
        add(name, n);
    }

    private void add(String name, long n) {
        if (!counters.containsKey(name)) {
            CounterNames.rejectionReason(name, counters.size()).ifPresent(reason -> {
                throw fail(reason);
            });
        }
        try {
            counters.merge(name, n, Math::addExact);
        } catch (ArithmeticException e) {
            throw fail("counter '" + name + "' cannot take " + n + " more: it would overflow a long");
        }
    }
}
