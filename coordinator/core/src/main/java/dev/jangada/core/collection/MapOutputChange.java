package dev.jangada.core.collection;

import dev.jangada.core.WorkerRef;

/**
 * The latest change to a map output: it was committed or lost.
 *
 * @param map the index of the map task
 * @param attempt the number of the attempt that produced the output
 * @param worker the worker that stores or stored it
 * @param lost whether the output is lost
 */
public record MapOutputChange(int map, int attempt, WorkerRef worker, boolean lost) {}
