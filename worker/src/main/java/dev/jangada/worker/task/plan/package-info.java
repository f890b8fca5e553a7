/**
 * Plan tasks, which validate a job and divide its input into splits, and the preview of their decisions. A plan task
 * also runs a small job whole.
 *
 * <p>The handling of failures belongs in {@code dev.jangada.worker.task}.
 */
@NullMarked
package dev.jangada.worker.task.plan;

import org.jspecify.annotations.NullMarked;
