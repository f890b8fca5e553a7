/**
 * Stores the artifacts (job jars) of a master as content-addressed files next to the log. A master never unpacks or
 * loads them.
 *
 * <p>A file that is named after a digest is complete and durable, and an artifact that a live job needs is never
 * collected. Transfers between processes belong in {@code master.grpc.transfer}.
 */
@NullMarked
package dev.jangada.master.artifact;

import org.jspecify.annotations.NullMarked;
