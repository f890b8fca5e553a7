/**
 * The messages and files that the processes of a Hadoop job exchange. This package uses only the JDK, because it is
 * loaded both beside Hadoop's libraries and beside Jangada's. {@code docs/internals/hadoop.md} describes the processes.
 */
@NullMarked
package dev.jangada.hadoop.protocol;

import org.jspecify.annotations.NullMarked;
