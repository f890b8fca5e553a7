/**
 * Low-level routines for searching and displaying text. This package is not part of the API, and it depends on no
 * other Jangada package.
 */
@NullMarked
package dev.jangada.api.internal.text;

import org.jspecify.annotations.NullMarked;
