/**
 * Adapts file systems of Hadoop to {@code java.nio}. Loaded together with the jars of an installation, by a class loader that shares
 * nothing but the JDK with ours.
 */
@NullMarked
package dev.jangada.storage.hadoop.nio;

import org.jspecify.annotations.NullMarked;
