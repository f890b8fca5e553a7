/**
 * The storage plugin for Amazon S3 and S3-compatible servers: the provider, input listing, and output verification. The
 * subpackage {@code output} has the commit protocol, and {@code client} wraps the AWS SDK.
 */
@NullMarked
package dev.jangada.storage.s3;

import org.jspecify.annotations.NullMarked;
