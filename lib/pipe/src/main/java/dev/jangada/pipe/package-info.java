/**
 * Runs external commands inside tasks, and ships the files that they need. It also finds and kills the processes that
 * any user code has started.
 *
 * <p>The package keeps two invariants. A command's output counts only if the command has read all of its input, has
 * ended its output and has exited successfully. No process that a command starts outlives its attempt, even if the JVM
 * is killed.
 *
 * <p>The engine and {@code LocalRun} both use these classes. What the lines mean belongs to the operators that call
 * them.
 */
@NullMarked
package dev.jangada.pipe;

import org.jspecify.annotations.NullMarked;
