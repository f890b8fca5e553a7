/**
 * The task JVM. It runs Hadoop's own {@code MapTask} and {@code ReduceTask}, and plugs in the engine's sort and merge.
 * Its class path has Hadoop, this plugin, and the modules {@code api}, {@code planner} and {@code engine}.
 */
@NullMarked
package dev.jangada.hadoop.task;

import org.jspecify.annotations.NullMarked;
