/** TODO describe this package. */
@NullMarked
package dev.jangada.storage.s3.output;

import org.jspecify.annotations.NullMarked;
