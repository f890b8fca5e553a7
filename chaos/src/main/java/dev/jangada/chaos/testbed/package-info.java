/**
 * A multi-host test bed on one Linux machine: each host has its own namespaces, and one directory is shared.
 *
 * <p>Two invariants hold. The network and the mounts of the real machine never change. Every namespace and process of a
 * bed ends when the JVM that created it ends, even if that JVM is killed.
 */
@NullMarked
package dev.jangada.chaos.testbed;

import org.jspecify.annotations.NullMarked;
