/**
 * Runs jobs that are not written in Java. A package for Python, Node or another language describes its job as a JSON
 * plan. {@link dev.jangada.scripts.ScriptJob} turns that plan into calls of the Java API, and runs the package's
 * functions in child processes.
 *
 * <p>The protocol is documented in {@code docs/internals/formats/scripts.md}. The coordinator knows nothing of it.
 * Values pass through the engine as uninterpreted JSON text, so the engine cannot change them.
 */
@NullMarked
package dev.jangada.scripts;

import org.jspecify.annotations.NullMarked;
