/**
 * The commit protocol for job outputs in S3, which {@code docs/internals/formats/output-s3.md} describes. Each object
 * of an output is a multipart upload that stays open until the publish task completes it. An upload completes at most
 * once, and never after an abort, so a delayed publisher changes nothing.
 *
 * <p>Invariants:
 * <ul>
 * <li>An object is overwritten only if it still has the ETag that the job found when it prepared.
 * <li>A job deletes only its own objects and those of the output that it replaces.
 * <li>A job deletes no key for which it has yet to complete an upload. S3 would refuse the completion.
 * <li>No new part appears before all old parts are deleted, and no old part is deleted before the job has the claim.
 * <li>The manifest is completed after all objects that it lists.
 * </ul>
 */
@NullMarked
package dev.jangada.storage.s3.output;

import org.jspecify.annotations.NullMarked;
