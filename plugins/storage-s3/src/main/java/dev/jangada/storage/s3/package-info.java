/**
 * Inputs and outputs in S3, and in servers that speak its protocol.
 *
 * <p>What becomes visible was uploaded before: each object of an output is an upload that stays open until PUBLISH completes it.
 * An upload can be completed once, and not at all after it was aborted, so a publisher that comes late changes nothing. The
 * protocol is described in {@code docs/internals/formats/output-s3.md}.
 *
 * <p>Invariants: no object is ever written over; nothing is aborted or deleted unless it carries the mark of this very job; the
 * manifest is completed after all that it lists.
 */
@NullMarked
package dev.jangada.storage.s3;

import org.jspecify.annotations.NullMarked;
