/**
 * The entries of the cluster's journal. Operators read them, and they affect no decision. Like the causes in
 * {@code dev.jangada.core.cause}, they hold fields and no sentences.
 */
@NullMarked
package dev.jangada.core.journal;

import org.jspecify.annotations.NullMarked;
