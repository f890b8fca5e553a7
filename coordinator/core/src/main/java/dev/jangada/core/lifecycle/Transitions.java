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
 * The table of allowed state transitions for jobs, steps, tasks, attempts or workers. Every state change is checked
 * against these tables, and {@code StatesPageTest} generates the documentation from them.
 */
public final class Transitions<S extends Enum<S> & DocumentedState> {
    /** The lifecycle of a job. */
    public static final Transitions<JobState> JOB = new Transitions<>(
                    "Job", JobState.class, EnumSet.of(JobState.SUBMITTED))
            .allow(JobState.SUBMITTED, JobState.PLANNING, "the PLAN task of its first step is assigned")
            .allow(JobState.PLANNING, JobState.RUNNING, "the plan of its first step is committed")
            .allow(JobState.RUNNING, JobState.PUBLISHING, "its last step is finished")
            .allow(
                    JobState.PUBLISHING,
                    JobState.SUCCEEDED,
                    "the PUBLISH task is committed, or there is nothing to publish")
            .allow(JobState.SUBMITTED, JobState.CANCELLING, "it is cancelled")
            .allow(JobState.PLANNING, JobState.CANCELLING, "it is cancelled")
            .allow(JobState.RUNNING, JobState.CANCELLING, "it is cancelled")
            .allow(JobState.CANCELLING, JobState.CANCELLED, "the cleanup has finished, failed or been skipped")
            .allow(JobState.SUBMITTED, JobState.FAILING, "its deadline passes")
            .allow(JobState.PLANNING, JobState.FAILING, "planning fails, or its deadline passes")
            .allow(
                    JobState.RUNNING,
                    JobState.FAILING,
                    "a task fails, results are lost too often, or its deadline passes")
            .allow(JobState.PUBLISHING, JobState.FAILING, "the PUBLISH task fails, or its deadline passes")
            .allow(JobState.PUBLISHING, JobState.CANCELLING, "it is cancelled")
            .allow(JobState.CANCELLING, JobState.SUCCEEDED, "the cleanup finds its output published")
            .allow(JobState.FAILING, JobState.SUCCEEDED, "the cleanup finds its output published")
            .allow(JobState.CANCELLING, JobState.FAILED, "it is not known whether its output is published")
            .allow(JobState.FAILING, JobState.FAILED, "the cleanup has finished, failed or been skipped");

    /** The lifecycle of a step. */
    public static final Transitions<StepState> STEP = new Transitions<>(
                    "Step", StepState.class, EnumSet.of(StepState.PLANNING))
            .allow(StepState.PLANNING, StepState.RUNNING, "its plan is committed")
            .allow(StepState.RUNNING, StepState.FINISHED, "every map and reduce task is committed")
            .allow(
                    StepState.PLANNING,
                    StepState.DISCARDED,
                    "a result that it may read is lost, or its job resumes from an earlier step")
            .allow(
                    StepState.RUNNING,
                    StepState.DISCARDED,
                    "a result that it may read is lost, or its job resumes without it")
            .allow(StepState.PLANNING, StepState.CANCELLED, "its job is cancelled")
            .allow(StepState.RUNNING, StepState.CANCELLED, "its job is cancelled")
            .allow(StepState.PLANNING, StepState.FAILED, "its job fails")
            .allow(StepState.RUNNING, StepState.FAILED, "its job fails");

    /** The lifecycle of a task. */
    public static final Transitions<TaskState> TASK = new Transitions<>(
                    "Task", TaskState.class, EnumSet.of(TaskState.BLOCKED, TaskState.READY))
            .allow(TaskState.BLOCKED, TaskState.READY, "the tasks that it depends on are committed")
            .allow(TaskState.READY, TaskState.BLOCKED, "it is a reduce task, and a map output is lost")
            .allow(TaskState.READY, TaskState.RUNNING, "an attempt is assigned")
            .allow(TaskState.RUNNING, TaskState.COMMITTED, "an attempt commits, or a worker returns with its output")
            .allow(TaskState.RUNNING, TaskState.READY, "its last live attempt ends without a result, within the budget")
            .allow(
                    TaskState.RUNNING,
                    TaskState.BLOCKED,
                    "a reduce attempt ends without a result while a map output is missing")
            .allow(TaskState.RUNNING, TaskState.FAILED, "a budget is exhausted, or a failure is permanent")
            .allow(
                    TaskState.COMMITTED,
                    TaskState.READY,
                    "its output is lost, and a reduce task or a later step needs it")
            .allow(TaskState.READY, TaskState.COMMITTED, "a worker returns with its output")
            .allow(TaskState.BLOCKED, TaskState.COMMITTED, "a worker returns with its output")
            .allow(TaskState.COMMITTED, TaskState.BLOCKED, "it read a nondeterministic map output that is now lost")
            .allow(TaskState.READY, TaskState.FAILED, "its output was lost too often")
            .allow(TaskState.BLOCKED, TaskState.DROPPED, "its job is cancelled or fails, or its step is discarded")
            .allow(TaskState.READY, TaskState.DROPPED, "its job is cancelled or fails, or its step is discarded")
            .allow(TaskState.RUNNING, TaskState.DROPPED, "its job is cancelled or fails, or its step is discarded");

    /** The lifecycle of an attempt. */
    public static final Transitions<AttemptState> ATTEMPT = new Transitions<>(
                    "Attempt", AttemptState.class, EnumSet.of(AttemptState.ASSIGNED))
            .allow(AttemptState.ASSIGNED, AttemptState.RUNNING, "its worker reports that it has started or finished")
            .allow(AttemptState.RUNNING, AttemptState.COMMITTED, "it is the first to commit")
            .allow(AttemptState.ASSIGNED, AttemptState.FAILED, "its worker reports a failure, or it times out")
            .allow(AttemptState.RUNNING, AttemptState.FAILED, "its worker reports a failure, or it times out")
            .allow(
                    AttemptState.ASSIGNED,
                    AttemptState.LOST,
                    "its worker is suspected or fenced, or its shared executor dies")
            .allow(
                    AttemptState.RUNNING,
                    AttemptState.LOST,
                    "its worker is suspected or fenced, or its shared executor dies")
            .allow(
                    AttemptState.ASSIGNED,
                    AttemptState.STOPPED,
                    "its job is stopped, another attempt commits first or gets the right to commit, or it is"
                            + " preempted or released")
            .allow(
                    AttemptState.RUNNING,
                    AttemptState.STOPPED,
                    "its job is stopped, another attempt commits first or gets the right to commit, or it is"
                            + " preempted or released")
            .allow(AttemptState.COMMITTED, AttemptState.OUTPUT_LOST, "its output is lost while it is still needed")
            .allow(AttemptState.OUTPUT_LOST, AttemptState.COMMITTED, "its worker returns before its task commits again")
            .allow(
                    AttemptState.COMMITTED,
                    AttemptState.VOIDED,
                    "it read a nondeterministic map output that is now lost");

    /** The lifecycle of a worker. */
    public static final Transitions<WorkerState> WORKER = new Transitions<>(
                    "Worker", WorkerState.class, EnumSet.of(WorkerState.ACTIVE))
            .allow(WorkerState.ACTIVE, WorkerState.DRAINING, "an operator drains it")
            .allow(WorkerState.ACTIVE, WorkerState.SUSPECTED, "its lease expires, or its process restarts")
            .allow(WorkerState.DRAINING, WorkerState.SUSPECTED, "its lease expires, or its process restarts")
            .allow(WorkerState.SUSPECTED, WorkerState.ACTIVE, "it returns with its outputs, in the same epoch")
            .allow(
                    WorkerState.SUSPECTED,
                    WorkerState.FENCED,
                    "it stays away, or a process without its outputs registers with its id")
            .allow(WorkerState.ACTIVE, WorkerState.FENCED, "a process without its outputs registers with its id")
            .allow(WorkerState.DRAINING, WorkerState.FENCED, "a process without its outputs registers with its id")
            .allow(WorkerState.DRAINING, WorkerState.ACTIVE, "an operator resumes it")
            .allow(WorkerState.DRAINING, WorkerState.GONE, "it is retired, because no job needs it any more")
            .allow(WorkerState.FENCED, WorkerState.ACTIVE, "it registers again, with the next epoch")
            .allow(WorkerState.FENCED, WorkerState.GONE, "it is retired")
            .allow(
                    WorkerState.GONE,
                    WorkerState.ACTIVE,
                    "it registers again, with the next epoch; or it was drained, and is resumed");

    private final String entity;
    private final Class<S> states;
    private final Set<S> initial;
    private final List<Edge<S>> edges = new ArrayList<>();
    private final Map<S, Map<S, Edge<S>>> byStates;

    private Transitions(String entity, Class<S> states, Set<S> initial) {
        this.entity = entity;
        this.states = states;
        this.initial = Collections.unmodifiableSet(initial);
        this.byStates = new EnumMap<>(states);
    }

    private Transitions<S> allow(S from, S to, String when) {
        Edge<S> edge = new Edge<>(entity, from, to, when);
        edges.add(edge);
        byStates.computeIfAbsent(from, first -> new EnumMap<>(states)).put(to, edge);
        return this;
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
        return List.copyOf(edges);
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
}
