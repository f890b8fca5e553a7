/** A server that speaks the protocol of S3, which tests start as a process of its own. */
@NullMarked
package dev.jangada.s3server;

import org.jspecify.annotations.NullMarked;
