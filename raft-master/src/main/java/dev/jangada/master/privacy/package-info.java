/**
 * Keeps the records, keys, commands and queries of a job from all but its submitter and operators.
 *
 * <p>Views describe a job without regard to the caller. {@link dev.jangada.master.privacy.Redaction} then filters each
 * response, just before it is sent. It passes only the text that is listed as public, so a new field is private.
 */
@NullMarked
package dev.jangada.master.privacy;

import org.jspecify.annotations.NullMarked;
