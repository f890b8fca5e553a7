/**
 * Adapts Hadoop file systems to {@code java.nio}. This package is loaded with the jars of a Hadoop installation, in a
 * class loader that shares only the JDK and SLF4J with Jangada. It must not use other Jangada classes.
 */
@NullMarked
package dev.jangada.storage.hadoop.nio;

import org.jspecify.annotations.NullMarked;
