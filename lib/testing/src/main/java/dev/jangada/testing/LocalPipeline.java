package dev.jangada.testing;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.planner.transform.RequireValueStage;
import dev.jangada.planner.transform.TaskOperators;
import dev.jangada.planner.transform.Transform;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The transforms between a source of records and a sink, in a local run. The interpreter builds it backwards from
 * the sink, and runs it once for each task. Immutable.
 */
final class LocalPipeline {
    private final List<Link> lastToFirst;
    private final Operator<Object, Object> sink;

    LocalPipeline(List<Link> lastToFirst, Operator<Object, Object> sink) {
        this.lastToFirst = lastToFirst;
        this.sink = sink;
    }

    /**
     * One transform of the pipeline.
     *
     * @param node the number of its node, which determines the broadcast variables that it may read
     * @param transform finds the transform in a task's own copy of the graph
     */
    record Link(int node, Function<LocalTask, Transform> transform) {}

    /** Returns a pipeline without transforms. */
    static LocalPipeline into(Operator<Object, Object> sink) {
        return new LocalPipeline(List.of(), sink);
    }

    /** Returns this pipeline with one more transform at its start. */
    LocalPipeline prepend(int node, Function<LocalTask, Transform> transform) {
        List<Link> links = new ArrayList<>(lastToFirst);
        links.add(new Link(node, transform));
        return new LocalPipeline(links, sink);
    }

    /** Returns whether a task has operators that run user code even if the task has no records. */
    boolean hasUserOperator(LocalTask task) {
        return Transform.anyUserDefined(
                lastToFirst.stream().map(link -> link.transform().apply(task)).toList());
    }

    /**
     * Opens the operators of a task, lets {@code input} pass records to the first one, and finishes and closes them.
     */
    void run(LocalTask task, MaterializedResults results, Consumer<Operator<Object, Object>> input) {
        TaskOperators operators = task.operators();
        try {
            Operator<Object, Object> next = lastToFirst.isEmpty() ? sink : RequireValueStage.before(sink);
            for (Link link : lastToFirst) {
                next = open(link, next, task, results);
            }
            input.accept(next);
            task.moveTo(null);
            task.callOperators(operators::finish);
        } catch (RuntimeException | Error e) {
            task.closeOperatorsAfter(e);
            throw e;
        }
        task.callOperators(() -> {
            if (operators.close().isPresent()) {
                throw new IllegalStateException("an operator failed during close()");
            }
        });
    }

    private static Operator<Object, Object> open(
            Link link, Operator<Object, Object> next, LocalTask task, MaterializedResults results) {
        Transform transform = link.transform().apply(task);
        Operator<Object, Object> output = transform.keepsLocation() ? next : withoutLocation(next, task);
        Operator<Object, Object> operator =
                new AtNode(task.operators().create(transform, output), link.node(), results);
        task.callOperators(() -> task.operators().open(operator, task, task.output(output)));
        return operator;
    }

    private static Operator<Object, Object> withoutLocation(Operator<Object, Object> next, LocalTask task) {
        return record -> {
            InputLocation location = task.location();
            task.moveTo(null);
            try {
                next.accept(record);
            } finally {
                task.moveTo(location);
            }
        };
    }

    /** Records which node is running, so that the operator can read only the broadcast variables defined before it. */
    private static final class AtNode implements Operator<Object, Object> {
        private final Operator<Object, Object> operator;
        private final int node;
        private final MaterializedResults results;

        AtNode(Operator<Object, Object> operator, int node, MaterializedResults results) {
            this.operator = operator;
            this.node = node;
            this.results = results;
        }

        @Override
        public void open(TaskContext context, Collector<Object> out) throws Exception {
            call(() -> operator.open(context, out));
        }

        /** Does not use {@link #call}, to save stack frames in long chains. */
        @Override
        public void accept(Object record) throws Exception {
            int caller = results.setCaller(node);
            try {
                operator.accept(record);
            } finally {
                results.setCaller(caller);
            }
        }

        @Override
        public void finish() throws Exception {
            call(operator::finish);
        }

        @Override
        public void close() throws Exception {
            call(operator::close);
        }

        private void call(LocalTask.Action action) throws Exception {
            int caller = results.setCaller(node);
            try {
                action.run();
            } finally {
                results.setCaller(caller);
            }
        }
    }
}
