/** TODO describe this package. */
@NullMarked
package dev.jangada.storage.local;

import org.jspecify.annotations.NullMarked;
