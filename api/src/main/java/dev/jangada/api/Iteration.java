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
     * ends when any of them holds. The job fails if the loop reaches its limit first, because its result has not
     * converged.
     *
     * <pre>{@code
     * numbers.iterate(100, (current, loop) -> {
     *     DataSet<Long> halved = current.map(n -> n / 2);
     *     loop.until(halved.broadcastReduce(0L, Math::max), max -> max < 10);
     *     return halved;
     * });
     * }</pre>
     *
     * @param <T> the type of the tested value
     * @param value a broadcast variable
     * @param condition returns true if no further iteration is needed. It is created again for each iteration, so it
     *     cannot keep state. It must not add to a counter
     * @throws JobDefinitionException if the loop has already ended, or the value belongs to the body of another loop
     */
    <T> void until(Broadcast<T> value, FilterFunction<? super T> condition);

    /**
     * Ends the loop after the first iteration whose count satisfies a condition.
     *
     * <pre>{@code
     * Counter changed = job.counter("changed");
     * numbers.iterate(100, (current, loop) -> {
     *     loop.until(changed, count -> count == 0);
     *     return current.map(n -> {
     *         changed.add(n > 0 ? 1 : 0);
     *         return n / 2;
     *     });
     * });
     * }</pre>
     *
     * @param counter a counter of the job
     * @param condition receives the amount that this iteration has added, and returns true if no further one is needed
     * @throws JobDefinitionException if the loop has already ended
     */
    void until(Counter counter, FilterFunction<? super Long> condition);

    /**
     * Ends the loop after the first iteration whose counts satisfy a condition on several counters.
     *
     * <pre>{@code
     * Counter all = job.counter("all");
     * Counter changed = job.counter("changed");
     * numbers.iterate(100, (current, loop) -> {
     *     loop.until(counts -> counts.get(changed) < counts.get(all) / 100);
     *     return current.map(n -> {
     *         all.add(1);
     *         changed.add(n > 0 ? 1 : 0);
     *         return n / 2;
     *     });
     * });
     * }</pre>
     *
     * @param condition returns true if no further iteration is needed
     * @throws JobDefinitionException if the loop has already ended
     */
    void until(FilterFunction<Counts> condition);

    /**
     * Accepts the result of the last iteration even if no condition of {@code until} holds. Otherwise that fails the
     * job. The counter {@code jangada.loops.unconverged} counts such loops.
     *
     * <pre>{@code
     * numbers.iterate(10, (current, loop) -> {
     *     loop.allowUnconverged().until(current.broadcastReduce(0L, Math::max), max -> max < 10);
     *     return current.map(n -> n / 2);
     * });
     * }</pre>
     *
     * @return this iteration
     */
    Iteration allowUnconverged();
}
