/**
 * Streams artifacts between clients, masters and workers, and replicates each upload to a majority of the masters.
 * Storage belongs in {@code master.artifact}.
 */
@NullMarked
package dev.jangada.master.grpc.transfer;

import org.jspecify.annotations.NullMarked;
