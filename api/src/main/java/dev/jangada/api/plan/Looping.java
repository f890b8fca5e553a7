package dev.jangada.api.plan;

import dev.jangada.api.Condition;
import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.PairMapper;
import dev.jangada.api.Rounds;
import dev.jangada.api.Shared;
import java.util.ArrayList;
import java.util.List;

/** Learns what a round of a loop is, by running its body once. */
final class Looping implements Rounds {
    private final PlanBuilder job;
    private final Node.RoundInput input;
    private final int most;
    private final List<Node.Until> conditions = new ArrayList<>();
    private final JobValue.RoundNumber number;

    Looping(PlanBuilder job, Node start, int most) {
        if (most < 1) {
            throw new JobDefinitionException("rounds(" + most + ", ...): a loop has at least one round");
        }
        this.job = job;
        this.most = most;
        this.input = new Node.RoundInput(start);
        job.beginLoop();
        this.number = job.value(new JobValue.RoundNumber(job.nodes().all().size()));
    }

    Node.RoundInput input() {
        return input;
    }

    <D> D run(PairMapper<D, Rounds, D> body, D begin) {
        try {
            return body.map(begin, this);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw Throwables.inDefinition("the body of rounds(...) failed", e);
        }
    }

    /** Each round begins with what the one before has made, so both are encoded alike. */
    void requireSame(ElementType begin, ElementType end) {
        if (!begin.type().name().equals(end.type().name())) {
            throw new JobDefinitionException(
                    "a loop begins with " + begin.type().name() + " and a round of it makes "
                            + end.type().name() + ": let both be the same");
        }
    }

    Node end(Node last) {
        if (job.nodes().number(last) <= job.nodes().number(input)) {
            throw new JobDefinitionException(
                    "a round makes nothing of what it begins with, so each would be the same: return"
                            + " from the body of rounds(...) what it has made");
        }
        job.endLoop();
        return new Node.Loop(input, last, most, conditions);
    }

    @Override
    public Shared<Integer> number() {
        return number;
    }

    @Override
    public <T> void until(Shared<T> value, Condition<? super T> enough) {
        if (!(value instanceof JobValue<?> known)) {
            throw new JobDefinitionException(
                    "until(...) takes a counter of the job, or what toList, toMap or fold return");
        }
        if (job.loop() != number.loop()) {
            throw new JobDefinitionException(
                    Call.present() + " is called after its loop has ended: call it in the body of rounds(...)");
        }
        if (!known.isVisibleIn(job.loop())) {
            throw new JobDefinitionException(Call.present() + " is given a value from the body of an earlier loop,"
                    + " which is not there any more: compute it from what that loop returns");
        }
        conditions.add(new Node.Until(PlanBuilder.erase(value), PlanBuilder.erase(enough)));
    }
}
