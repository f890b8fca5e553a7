/**
 * The reduce side of the shuffle: fetches the segments of one partition and merges them if they are sorted. The worker
 * provides the network transport.
 */
@NullMarked
package dev.jangada.engine.shuffle;

import org.jspecify.annotations.NullMarked;
