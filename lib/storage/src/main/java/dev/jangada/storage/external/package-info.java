/**
 * Commits the output of a job exactly once to a system that has its own transactions.
 * {@code docs/internals/external-tables.md} describes the protocol.
 *
 * <p>Invariants: no publisher reaches the target before the parts are published in the job's directory, and nothing is
 * deleted while the outcome is unknown. What a catalog or a database needs does not belong here.
 */
@NullMarked
package dev.jangada.storage.external;

import org.jspecify.annotations.NullMarked;
