/** Code that storage implementations share: glob patterns, the manifest format, and parallel requests. */
@NullMarked
package dev.jangada.storage.support;

import org.jspecify.annotations.NullMarked;
