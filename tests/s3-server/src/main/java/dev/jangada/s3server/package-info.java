/** An S3-compatible server and a fault-injecting proxy, for tests. */
@NullMarked
package dev.jangada.s3server;

import org.jspecify.annotations.NullMarked;
