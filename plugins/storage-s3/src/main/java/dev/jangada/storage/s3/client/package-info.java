/** TODO describe this package. */
@NullMarked
package dev.jangada.storage.s3.client;

import org.jspecify.annotations.NullMarked;
