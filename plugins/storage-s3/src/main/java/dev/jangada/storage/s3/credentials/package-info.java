/**
 * Gives sandboxed executors temporary credentials for S3 that are limited to their job. It runs only in workers. No
 * class here may put a credential into a message, a log, a file or a command line.
 */
@NullMarked
package dev.jangada.storage.s3.credentials;

import org.jspecify.annotations.NullMarked;
