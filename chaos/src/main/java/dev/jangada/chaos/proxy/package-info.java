/**
 * TCP proxies in front of every port of a cluster. They identify the calling node, so each direction between two nodes
 * can be cut, delayed or throttled without special privileges.
 */
@NullMarked
package dev.jangada.chaos.proxy;

import org.jspecify.annotations.NullMarked;
