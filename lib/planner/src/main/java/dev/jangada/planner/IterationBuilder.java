package dev.jangada.planner;

import dev.jangada.api.Broadcast;
import dev.jangada.api.Counter;
import dev.jangada.api.Counts;
import dev.jangada.api.Iteration;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Throwables;
import dev.jangada.usercode.CallSite;
import java.util.ArrayList;
import java.util.List;

/** Builds a loop node by calling the loop body once and recording the nodes that the body creates. */
final class IterationBuilder implements Iteration {
    private final GraphBuilder job;
    private final Node.IterationInput input;
    private final int maxIterations;
    private final List<Node.StopCondition> conditions = new ArrayList<>();
    private final BroadcastValue.IterationNumber number;
    private boolean allowsUnconverged;

    IterationBuilder(GraphBuilder job, Node start, int maxIterations) {
        if (maxIterations < 1) {
            throw new JobDefinitionException(
                    "iterate(" + maxIterations + ", ...): a loop needs at least one iteration");
        }
        this.job = job;
        this.maxIterations = maxIterations;
        this.input = new Node.IterationInput(start);
        job.beginLoop();
        this.number = job.addBroadcastValue(
                new BroadcastValue.IterationNumber(job.nodes().all().size()));
    }

    Node.IterationInput input() {
        return input;
    }

    <D> D run(BiMapFunction<D, Iteration, D> body, D begin) {
        try {
            return body.map(begin, this);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw Throwables.inDefinition("the body of iterate(...) failed", e);
        }
    }

    /** Checks that the input and the result of the body have the same type, because each result is the next input. */
    void requireSame(LazyType begin, LazyType end) {
        if (!begin.type().name().equals(end.type().name())) {
            throw new JobDefinitionException(
                    "the input of the loop has type " + begin.type().name() + ", but its body returns "
                            + end.type().name() + ": both must have the same type");
        }
    }

    Node end(Node last) {
        if (job.nodes().number(last) <= job.nodes().number(input)) {
            throw new JobDefinitionException("the body of iterate(...) returns its input or an earlier"
                    + " data set: return a data set that the body computes");
        }
        job.endLoop();
        return new Node.Loop(input, last, maxIterations, conditions, !conditions.isEmpty() && !allowsUnconverged);
    }

    @Override
    public Iteration allowUnconverged() {
        allowsUnconverged = true;
        return this;
    }

    @Override
    public Broadcast<Integer> number() {
        return number;
    }

    @Override
    public void until(Counter counter, FilterFunction<? super Long> condition) {
        until((Broadcast<Long>) (BroadcastValue.JobCounter) counter, condition);
    }

    @Override
    public void until(FilterFunction<Counts> condition) {
        until(number, iteration -> condition.test(counter -> ((BroadcastValue.JobCounter) counter).get()));
    }

    @Override
    public <T> void until(Broadcast<T> value, FilterFunction<? super T> condition) {
        if (!(value instanceof BroadcastValue<?> known)) {
            throw new JobDefinitionException(
                    "until(...) takes a counter of the job, or the result of broadcastList, broadcastMap or"
                            + " broadcastReduce");
        }
        if (job.loop() != number.loop()) {
            throw new JobDefinitionException(
                    CallSite.current() + " is called after its loop has ended: call it in the body of iterate(...)");
        }
        if (!known.isVisibleIn(job.loop())) {
            throw new JobDefinitionException(
                    CallSite.current() + " is given a value from the body of an earlier loop, which is no"
                            + " longer available: compute it from the result of that loop");
        }
        job.captures().check(condition, CallSite.current());
        String code = CallSite.current().code() + (known instanceof BroadcastValue.JobCounter sum ? sum.name() : "");
        conditions.add(new Node.StopCondition(Erasure.erase(value), Erasure.erase(condition), code));
    }
}
