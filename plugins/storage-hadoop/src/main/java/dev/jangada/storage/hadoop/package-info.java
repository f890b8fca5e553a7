/**
 * The storage plugin for HDFS and other Hadoop file systems. Hadoop's jars are loaded in a separate class loader. All
 * code that refers to them is in {@link dev.jangada.storage.hadoop.nio}.
 */
@NullMarked
package dev.jangada.storage.hadoop;

import org.jspecify.annotations.NullMarked;
