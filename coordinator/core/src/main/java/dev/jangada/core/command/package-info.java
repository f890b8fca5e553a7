/**
 * The input and output of the core: each {@link dev.jangada.core.command.Command} and its
 * {@link dev.jangada.core.command.Reply}.
 *
 * <p>All types are immutable. Commands are stored in the Raft log, so changing their contents or meaning requires a new
 * {@link dev.jangada.core.LogFormat}.
 */
@NullMarked
package dev.jangada.core.command;

import org.jspecify.annotations.NullMarked;
