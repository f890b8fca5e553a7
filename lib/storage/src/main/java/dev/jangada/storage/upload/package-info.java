/**
 * Small input files that a client submits with its job, because the workers cannot read them from the client's disk.
 */
@NullMarked
package dev.jangada.storage.upload;

import org.jspecify.annotations.NullMarked;
