/**
 * The summaries that remain of a job's steps after their attempts are dropped. They are immutable values in the
 * replicated state, with a size limit in bytes. They are shown to users, and no decision reads them.
 */
@NullMarked
package dev.jangada.core.summary;

import org.jspecify.annotations.NullMarked;
