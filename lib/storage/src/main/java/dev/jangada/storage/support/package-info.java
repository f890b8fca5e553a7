/** TODO describe this package. */
@NullMarked
package dev.jangada.storage.support;

import org.jspecify.annotations.NullMarked;
