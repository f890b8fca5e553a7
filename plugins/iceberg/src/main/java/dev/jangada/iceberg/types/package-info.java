/**
 * Translates the types and the values of Iceberg into those of our readers and writers, and back.
 */
@NullMarked
package dev.jangada.iceberg.types;

import org.jspecify.annotations.NullMarked;
