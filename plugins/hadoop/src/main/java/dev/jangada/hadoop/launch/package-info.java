/**
 * Finds the user's Hadoop installation, and builds the command lines of the JVMs that use it. It loads no Hadoop class.
 */
@NullMarked
package dev.jangada.hadoop.launch;

import org.jspecify.annotations.NullMarked;
