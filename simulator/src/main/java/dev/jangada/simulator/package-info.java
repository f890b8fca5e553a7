/**
 * Deterministic simulation of a whole cluster in one thread. It runs the real coordinator, leader and worker logic on a
 * virtual clock, with models of the network, Raft and the storage. {@link dev.jangada.simulator.Simulation} runs one
 * schedule, and {@link dev.jangada.simulator.Campaign} runs many.
 *
 * <p>A run must not read a clock, use shared randomness, start a thread or depend on identity hash codes. A
 * {@link dev.jangada.simulator.schedule.Schedule} therefore determines it completely. Faults against real processes
 * belong in the {@code chaos} module.
 */
@NullMarked
package dev.jangada.simulator;

import org.jspecify.annotations.NullMarked;
