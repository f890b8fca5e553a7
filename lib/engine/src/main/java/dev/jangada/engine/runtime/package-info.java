/**
 * The extension point for jobs that are written against another framework's API. Such a job names its plugin,
 * and has one step. The plugin plans it into opaque splits and runs its tasks. The worker still provides
 * the shuffle and the atomic output, and the masters schedule the tasks like any others.
 */
@NullMarked
package dev.jangada.engine.runtime;

import org.jspecify.annotations.NullMarked;
