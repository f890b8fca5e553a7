/** TODO describe this package. */
@NullMarked
package dev.jangada.storage.fs;

import org.jspecify.annotations.NullMarked;
