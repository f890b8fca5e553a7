/**
 * Reads files without a record class, for the commands {@code jangada cat} and {@code jangada schema}. Not a public
 * API.
 */
@NullMarked
package dev.jangada.tables.inspect;

import org.jspecify.annotations.NullMarked;
