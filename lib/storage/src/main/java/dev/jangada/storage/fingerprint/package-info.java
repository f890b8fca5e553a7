/** TODO describe this package. */
@NullMarked
package dev.jangada.storage.fingerprint;

import org.jspecify.annotations.NullMarked;
