/**
 * Finds what an attempt reads: the split of a map task, the map outputs of a step, and the results of earlier steps.
 *
 * <p>The transfer of segments belongs in {@code dev.jangada.worker.shuffle}.
 */
@NullMarked
package dev.jangada.worker.task.input;

import org.jspecify.annotations.NullMarked;
