/**
 * A thin layer over the AWS SDK: client configuration, object reads and writes, multipart uploads, and error messages.
 * The commit protocol does not belong here.
 */
@NullMarked
package dev.jangada.storage.s3.client;

import org.jspecify.annotations.NullMarked;
