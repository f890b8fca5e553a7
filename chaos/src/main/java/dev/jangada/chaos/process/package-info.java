/**
 * A chaos target that runs as local processes, with one {@link dev.jangada.chaos.process.FaultInjector} for each kind
 * of fault.
 */
@NullMarked
package dev.jangada.chaos.process;

import org.jspecify.annotations.NullMarked;
