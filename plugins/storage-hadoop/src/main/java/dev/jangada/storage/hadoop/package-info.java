/**
 * Brings the storages of a Hadoop installation. The jars of the installation are loaded apart from ours: what refers to them is in
 * {@link dev.jangada.storage.hadoop.nio}.
 */
@NullMarked
package dev.jangada.storage.hadoop;

import org.jspecify.annotations.NullMarked;
