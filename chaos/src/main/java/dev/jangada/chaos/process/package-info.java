/**
 * A chaos target that runs as local processes, and the faults that only this target supports. They need hooks, loop
 * devices or the launch options of a node.
 */
@NullMarked
package dev.jangada.chaos.process;

import org.jspecify.annotations.NullMarked;
