/**
 * Converts between the core's values and protobuf, for the log, snapshots and services.
 *
 * <p>Encoding never fails. Decoding handles untrusted bytes from the network and from disk, and rejects malformed input
 * with {@link dev.jangada.master.codec.MalformedMessageException}. This package contains no services and makes no
 * decisions.
 */
@NullMarked
package dev.jangada.master.codec;

import org.jspecify.annotations.NullMarked;
