/**
 * A cluster of local processes that can be disturbed with signals, proxies and hooks. It has no knowledge of fault
 * schedules.
 */
@NullMarked
package dev.jangada.chaos.cluster;

import org.jspecify.annotations.NullMarked;
