/**
 * What all table formats share: the shape of a record, the conversion of values, and the reader that applies filters
 * and handles bad rows. Nothing here knows a particular file format.
 */
@NullMarked
package dev.jangada.tables.model;

import org.jspecify.annotations.NullMarked;
