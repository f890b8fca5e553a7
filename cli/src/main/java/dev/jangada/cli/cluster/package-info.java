/**
 * Manages a cluster of processes on this machine for {@code jangada cluster}. All state is stored in the cluster's
 * directory.
 */
@NullMarked
package dev.jangada.cli.cluster;

import org.jspecify.annotations.NullMarked;
