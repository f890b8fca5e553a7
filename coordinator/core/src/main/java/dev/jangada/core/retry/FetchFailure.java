package dev.jangada.core.retry;

import dev.jangada.core.WorkerRef;

/**
 * Records that one worker could not reach another to fetch a map output.
 *
 * @param reader the worker that tried to fetch
 * @param holder the worker that stores the output
 */
public record FetchFailure(WorkerRef reader, WorkerRef holder) {}
