/** An S3-compatible server for tests, and a proxy that enforces Amazon's rules and injects faults. */
@NullMarked
package dev.jangada.s3server;

import org.jspecify.annotations.NullMarked;
