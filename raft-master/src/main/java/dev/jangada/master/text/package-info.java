/**
 * Writes the sentences for the facts in the replicated state: causes, job histories and the journal.
 *
 * <p>The sentences are only for people. No code reads them, so any of them can be reworded. Code that needs a fact
 * takes it from the core's records, or from the fields that the API gives beside the text.
 */
@NullMarked
package dev.jangada.master.text;

import org.jspecify.annotations.NullMarked;
