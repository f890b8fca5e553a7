/**
 * What an attempt tells about itself: its log, progress, storage retries, use of resources and result.
 *
 * <p>Nothing here decides whether an attempt has succeeded.
 */
@NullMarked
package dev.jangada.worker.task.report;

import org.jspecify.annotations.NullMarked;
