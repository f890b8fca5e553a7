package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.FilterFunction;

/** Lets the body of a loop say when it ends. Used by one thread. */
public interface Iteration {

    /** The number of the present round, from 1. Only functions and conditions of this loop can ask for it. */
    Broadcast<Integer> number();

    /**
     * Ends the loop after a round in which a condition holds; with several conditions, one of them.
     *
     * @param value a {@link Counter}, which then has what was counted in this round, or what the body has computed
     * @param condition whether no other round is needed. It is created again for each round, so it cannot remember earlier ones. It may
     *     read any counter, and may not add to one
     * @throws JobDefinitionException when the loop has ended, or the value is from the body of another loop
     */
    <T> void until(Broadcast<T> value, FilterFunction<? super T> condition);
}
