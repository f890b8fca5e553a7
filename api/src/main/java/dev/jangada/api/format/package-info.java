/** Options of the file formats. */
@NullMarked
package dev.jangada.api.format;

import org.jspecify.annotations.NullMarked;
