package dev.jangada.core.value;

import dev.jangada.core.WorkerRef;

/**
 * A reduce attempt of a job could not reach the holder of a map output.
 *
 * @param reader the worker that tried
 * @param holder the worker that it could not reach
 */
public record FetchFailure(WorkerRef reader, WorkerRef holder) {}
