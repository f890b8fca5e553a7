/**
 * The worker process: its configuration, startup and shutdown. {@link dev.jangada.worker.Worker} connects the session,
 * the executors and the shuffle server from the subpackages. See {@code docs/internals/worker.md}.
 */
@NullMarked
package dev.jangada.worker;

import org.jspecify.annotations.NullMarked;
