/** Tests of real replicas whose messages are delayed, dropped and reordered. */
@NullMarked
package dev.jangada.master.ratis.faults;

import org.jspecify.annotations.NullMarked;
