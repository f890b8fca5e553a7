package dev.jangada.core.lifecycle;

import dev.jangada.core.InvariantViolation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The table of allowed state transitions for jobs, steps, tasks, attempts or workers. Every state change is checked against
 * these tables, and {@link StatesPage} generates the documentation from them.
 */
public final class Transitions<S extends Enum<S> & DocumentedState> {
    /** The lifecycle of a job. */
    public static final Transitions<JobState> JOB = new Builder<>("Job", JobState.class)
            .startsIn(JobState.SUBMITTED)
            .edge(JobState.SUBMITTED, JobState.PLANNING, "the PLAN task of its first step is assigned")
            .edge(JobState.PLANNING, JobState.RUNNING, "the plan of its first step is committed")
            .edge(JobState.RUNNING, JobState.PUBLISHING, "its last step is finished")
            .edge(
                    JobState.PUBLISHING,
                    JobState.SUCCEEDED,
                    "the PUBLISH task is committed, or there is nothing to publish")
            .edge(JobState.SUBMITTED, JobState.CANCELLING, "it is cancelled")
            .edge(JobState.PLANNING, JobState.CANCELLING, "it is cancelled")
            .edge(JobState.RUNNING, JobState.CANCELLING, "it is cancelled")
            .edge(JobState.CANCELLING, JobState.CANCELLED, "the cleanup has finished, failed or been skipped")
            .edge(JobState.SUBMITTED, JobState.FAILING, "its deadline passes")
            .edge(JobState.PLANNING, JobState.FAILING, "planning fails, or its deadline passes")
            .edge(
                    JobState.RUNNING,
                    JobState.FAILING,
                    "a task fails, results are lost too often, or its deadline passes")
            .edge(JobState.PUBLISHING, JobState.FAILING, "the PUBLISH task fails, or its deadline passes")
            .edge(JobState.PUBLISHING, JobState.CANCELLING, "it is cancelled")
            .edge(JobState.CANCELLING, JobState.SUCCEEDED, "the cleanup finds its output published")
            .edge(JobState.FAILING, JobState.SUCCEEDED, "the cleanup finds its output published")
            .edge(JobState.CANCELLING, JobState.FAILED, "it is not known whether its output is published")
            .edge(JobState.FAILING, JobState.FAILED, "the cleanup has finished, failed or been skipped")
            .build();

    /** The lifecycle of a step. */
    public static final Transitions<StepState> STEP = new Builder<>("Step", StepState.class)
            .startsIn(StepState.PLANNING)
            .edge(StepState.PLANNING, StepState.RUNNING, "its plan is committed")
            .edge(StepState.RUNNING, StepState.FINISHED, "every map and reduce task is committed")
            .edge(
                    StepState.PLANNING,
                    StepState.DISCARDED,
                    "a result that it may read is lost, or its job resumes from an earlier step")
            .edge(
                    StepState.RUNNING,
                    StepState.DISCARDED,
                    "a result that it may read is lost, or its job resumes without it")
            .edge(StepState.PLANNING, StepState.CANCELLED, "its job is cancelled")
            .edge(StepState.RUNNING, StepState.CANCELLED, "its job is cancelled")
            .edge(StepState.PLANNING, StepState.FAILED, "its job fails")
            .edge(StepState.RUNNING, StepState.FAILED, "its job fails")
            .build();

    /** The lifecycle of a task. */
    public static final Transitions<TaskState> TASK = new Builder<>("Task", TaskState.class)
            .startsIn(TaskState.BLOCKED)
            .startsIn(TaskState.READY)
            .edge(TaskState.BLOCKED, TaskState.READY, "the tasks that it depends on are committed")
            .edge(TaskState.READY, TaskState.BLOCKED, "it is a reduce task, and a map output is lost")
            .edge(TaskState.READY, TaskState.RUNNING, "an attempt is assigned")
            .edge(TaskState.RUNNING, TaskState.COMMITTED, "an attempt commits, or a worker returns with its output")
            .edge(TaskState.RUNNING, TaskState.READY, "its last live attempt ends without a result, within the budget")
            .edge(
                    TaskState.RUNNING,
                    TaskState.BLOCKED,
                    "a reduce attempt ends without a result while a map output is missing")
            .edge(TaskState.RUNNING, TaskState.FAILED, "a budget is exhausted, or a failure is permanent")
            .edge(
                    TaskState.COMMITTED,
                    TaskState.READY,
                    "its output is lost, and a reduce task or a later step needs it")
            .edge(TaskState.READY, TaskState.COMMITTED, "a worker returns with its output")
            .edge(TaskState.BLOCKED, TaskState.COMMITTED, "a worker returns with its output")
            .edge(TaskState.COMMITTED, TaskState.BLOCKED, "it read a nondeterministic map output that is now lost")
            .edge(TaskState.READY, TaskState.FAILED, "its output was lost too often")
            .edge(TaskState.BLOCKED, TaskState.DROPPED, "its job is cancelled or fails, or its step is discarded")
            .edge(TaskState.READY, TaskState.DROPPED, "its job is cancelled or fails, or its step is discarded")
            .edge(TaskState.RUNNING, TaskState.DROPPED, "its job is cancelled or fails, or its step is discarded")
            .build();

    /** The lifecycle of an attempt. */
    public static final Transitions<AttemptState> ATTEMPT = new Builder<>("Attempt", AttemptState.class)
            .startsIn(AttemptState.ASSIGNED)
            .edge(AttemptState.ASSIGNED, AttemptState.RUNNING, "its worker reports that it has started or finished")
            .edge(AttemptState.RUNNING, AttemptState.COMMITTED, "it is the first to commit")
            .edge(AttemptState.ASSIGNED, AttemptState.FAILED, "its worker reports a failure, or it times out")
            .edge(AttemptState.RUNNING, AttemptState.FAILED, "its worker reports a failure, or it times out")
            .edge(
                    AttemptState.ASSIGNED,
                    AttemptState.LOST,
                    "its worker is suspected or fenced, or its shared executor dies")
            .edge(
                    AttemptState.RUNNING,
                    AttemptState.LOST,
                    "its worker is suspected or fenced, or its shared executor dies")
            .edge(
                    AttemptState.ASSIGNED,
                    AttemptState.STOPPED,
                    "its job is stopped, another attempt commits first or gets the right to commit, or it is preempted or released")
            .edge(
                    AttemptState.RUNNING,
                    AttemptState.STOPPED,
                    "its job is stopped, another attempt commits first or gets the right to commit, or it is preempted or released")
            .edge(AttemptState.COMMITTED, AttemptState.OUTPUT_LOST, "its output is lost while it is still needed")
            .edge(AttemptState.OUTPUT_LOST, AttemptState.COMMITTED, "its worker returns before its task commits again")
            .edge(AttemptState.COMMITTED, AttemptState.VOIDED, "it read a nondeterministic map output that is now lost")
            .build();

    /** The lifecycle of a worker. */
    public static final Transitions<WorkerState> WORKER = new Builder<>("Worker", WorkerState.class)
            .startsIn(WorkerState.ACTIVE)
            .edge(WorkerState.ACTIVE, WorkerState.DRAINING, "an operator drains it")
            .edge(WorkerState.ACTIVE, WorkerState.SUSPECTED, "its lease expires, or its process restarts")
            .edge(WorkerState.DRAINING, WorkerState.SUSPECTED, "its lease expires, or its process restarts")
            .edge(WorkerState.SUSPECTED, WorkerState.ACTIVE, "it returns with its outputs, in the same epoch")
            .edge(
                    WorkerState.SUSPECTED,
                    WorkerState.FENCED,
                    "it stays away, or a process without its outputs registers with its id")
            .edge(WorkerState.ACTIVE, WorkerState.FENCED, "a process without its outputs registers with its id")
            .edge(WorkerState.DRAINING, WorkerState.FENCED, "a process without its outputs registers with its id")
            .edge(WorkerState.DRAINING, WorkerState.ACTIVE, "an operator resumes it")
            .edge(WorkerState.DRAINING, WorkerState.GONE, "it is retired, because no job needs it any more")
            .edge(WorkerState.FENCED, WorkerState.ACTIVE, "it registers again, with the next epoch")
            .edge(WorkerState.FENCED, WorkerState.GONE, "it is retired")
            .edge(
                    WorkerState.GONE,
                    WorkerState.ACTIVE,
                    "it registers again, with the next epoch; or it was drained, and is resumed")
            .build();

    private final String entity;
    private final Class<S> states;
    private final Set<S> initial;
    private final List<Edge<S>> edges;
    private final Map<S, Map<S, Edge<S>>> byStates;

    private Transitions(Builder<S> table) {
        this.entity = table.entity;
        this.states = table.states;
        this.initial = Collections.unmodifiableSet(table.initial);
        this.edges = List.copyOf(table.edges);
        this.byStates = new EnumMap<>(table.states);
        for (Edge<S> edge : edges) {
            byStates.computeIfAbsent(edge.from(), from -> new EnumMap<>(table.states))
                    .put(edge.to(), edge);
        }
    }

    /** Returns all tables, in documentation order. */
    public static List<Transitions<?>> all() {
        return List.of(JOB, STEP, TASK, ATTEMPT, WORKER);
    }

    /** Returns the name of the entity, such as {@code Job}. */
    public String entity() {
        return entity;
    }

    /** Returns all states, in declaration order. */
    public List<S> states() {
        return List.of(states.getEnumConstants());
    }

    /** Returns the possible initial states. */
    public Set<S> initial() {
        return initial;
    }

    /** Returns all transitions, in documentation order. */
    public List<Edge<S>> edges() {
        return edges;
    }

    /**
     * Returns the transition between two states.
     *
     * @throws InvariantViolation if the transition is not allowed
     */
    public Edge<S> edge(S from, S to, Object thing) {
        Map<S, Edge<S>> next = byStates.get(from);
        Edge<S> edge = next == null ? null : next.get(to);
        if (edge == null) {
            throw new InvariantViolation(entity + " " + thing + " cannot change from " + from + " to " + to);
        }
        return edge;
    }

    /**
     * An allowed transition.
     *
     * @param entity the name of the entity, such as {@code Job}
     * @param trigger a description of the cause
     */
    public record Edge<S extends Enum<S>>(String entity, S from, S to, String trigger) {
        @Override
        public String toString() {
            return entity + " " + from + " -> " + to;
        }
    }

    private static final class Builder<S extends Enum<S> & DocumentedState> {
        private final String entity;
        private final Class<S> states;
        private final EnumSet<S> initial;
        private final List<Edge<S>> edges = new ArrayList<>();

        Builder(String entity, Class<S> states) {
            this.entity = entity;
            this.states = states;
            this.initial = EnumSet.noneOf(states);
        }

        Builder<S> startsIn(S state) {
            initial.add(state);
            return this;
        }

        Builder<S> edge(S from, S to, String when) {
            edges.add(new Edge<>(entity, from, to, when));
            return this;
        }

        Transitions<S> build() {
            return new Transitions<>(this);
        }
    }
}
