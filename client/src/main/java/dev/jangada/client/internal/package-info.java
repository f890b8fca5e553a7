/**
 * Implements the public client API on top of the {@code rpc}, {@code shipping} and {@code classpath} subpackages.
 * Nothing in this package or its subpackages is public API, and any of it may change without notice.
 */
@NullMarked
package dev.jangada.client.internal;

import org.jspecify.annotations.NullMarked;
