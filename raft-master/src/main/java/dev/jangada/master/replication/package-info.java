/**
 * The interface to the replicated coordinator core, without any Ratis types, and the code that applies log entries to
 * it. The simulator uses the same code. Replication itself belongs in {@code master.ratis}.
 */
@NullMarked
package dev.jangada.master.replication;

import org.jspecify.annotations.NullMarked;
