/**
 * Finds and packs the classes that a job needs from the client's class path or source file. Jangada's own modules are
 * never included.
 */
@NullMarked
package dev.jangada.client.internal.classpath;

import org.jspecify.annotations.NullMarked;
