/** TODO describe this package. */
@NullMarked
package dev.jangada.storage.upload;

import org.jspecify.annotations.NullMarked;
