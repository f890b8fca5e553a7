/**
 * Replicates the coordinator core with Apache Ratis: the state machine, leadership, membership, and the watchdog for
 * the replica. Only this package and its subpackages may use Ratis.
 *
 * <p>Only the apply thread changes the core, and it holds the core's lock. An entry that is committed in a different
 * term than it was proposed in changes nothing. An exception while applying ends the master. A directory is initialized
 * only on explicit request.
 */
@NullMarked
package dev.jangada.master.ratis;

import org.jspecify.annotations.NullMarked;
