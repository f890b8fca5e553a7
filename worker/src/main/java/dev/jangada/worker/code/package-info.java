/**
 * Detects which functions of a job have changed, by hashing their bytecode.
 *
 * <p>The classes here read class files. They never run user code.
 */
@NullMarked
package dev.jangada.worker.code;

import org.jspecify.annotations.NullMarked;
