/**
 * Extension points for file formats.
 *
 * <p>A {@link dev.jangada.api.format.ReadFormat} turns the bytes of an input file into records, and a {@link
 * dev.jangada.api.format.WriteFormat} turns records into the bytes of an output file. A format is an ordinary object
 * that a job creates in its {@code define} method. That method runs on every worker, so formats are neither registered
 * nor serialized.
 *
 * <p><b>Experimental:</b> the interfaces in this package may change in any release.
 */
@NullMarked
package dev.jangada.api.format;

import org.jspecify.annotations.NullMarked;
