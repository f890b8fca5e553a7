/**
 * The reasons that the replicated state records: why an attempt ran on its worker, why work was lost, and why a job
 * stopped or resumed.
 *
 * <p>A reason is a value with fields, and never a sentence. The package {@code dev.jangada.master.text} writes the
 * sentences, so better wording changes no state hash. A string here is a name, or text from outside the core such as
 * the message of a user's exception. No decision reads such text.
 */
@NullMarked
package dev.jangada.core.cause;

import org.jspecify.annotations.NullMarked;
