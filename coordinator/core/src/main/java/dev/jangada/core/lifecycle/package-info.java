/**
 * The states of jobs, tasks, attempts and workers, and the {@link dev.jangada.core.lifecycle.Transitions} that are
 * allowed between them. The same tables check every state change and generate the documentation.
 */
@NullMarked
package dev.jangada.core.lifecycle;

import org.jspecify.annotations.NullMarked;
