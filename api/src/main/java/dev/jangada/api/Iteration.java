package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.FilterFunction;

/**
 * Controls a loop from within its body; see {@link DataSet#iterate}. One execution of the body is called an
 * <i>iteration</i>. Use this object only in the thread that runs {@code define}.
 */
public interface Iteration {
    /**
     * Returns the number of the current iteration. Only the functions and conditions of this loop can read it.
     *
     * <pre>{@code
     * numbers.iterate(3, (current, loop) -> current.map(n -> n + loop.number().get()));
     * }</pre>
     *
     * @return a broadcast variable that holds the iteration number, starting at 1
     */
    Broadcast<Integer> number();

    /**
     * Ends the loop after the first iteration in which a condition holds. If there are several conditions, the loop
     * ends when any of them holds.
     *
     * <pre>{@code
     * numbers.iterate(100, (current, loop) -> {
     *     DataSet<Long> halved = current.map(n -> n / 2);
     *     loop.until(halved.fold(0L, Math::max), max -> max < 10);
     *     return halved;
     * });
     * }</pre>
     *
     * @param <T> the type of the tested value
     * @param value a broadcast variable, or a {@link Counter}, which then holds the count of this iteration only
     * @param condition returns true if no further iteration is needed. It is created again for each iteration, so it
     *     cannot keep state. It may read any counter, but must not add to one
     * @throws JobDefinitionException if the loop has already ended, or the value belongs to the body of another loop
     */
    <T> void until(Broadcast<T> value, FilterFunction<? super T> condition);
}
