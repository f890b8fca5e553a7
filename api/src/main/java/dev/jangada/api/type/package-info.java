/**
 * Types, which encode values as bytes, and schemas, which describe their structure.
 *
 * <p>Every value that is shuffled, stored or written needs a {@link Type}. Jangada derives the type for
 * primitives, enums and Java records, so most jobs never name one. Encodings preserve order: they compare as
 * unsigned bytes in the same way as the values compare. Named data sets store these encodings, so an existing
 * encoding must never change.
 *
 * <p>Input and output formats use {@link Schema} and {@link RecordType} to read and construct records of any
 * class.
 */
@NullMarked
package dev.jangada.api.type;

import org.jspecify.annotations.NullMarked;
