/**
 * The primitives that a cluster provides for fault injection, and the faults that are built on them. A fault is
 * written once and works on every target that has its primitives. The targets are in {@code process}, {@code docker}
 * and {@code testbed}.
 */
@NullMarked
package dev.jangada.chaos.inject;

import org.jspecify.annotations.NullMarked;
