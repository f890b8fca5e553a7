/**
 * Describes Java classes as trees, from which codecs, schemas and the columns of tables are derived.
 *
 * <p>This is the only package that reads the structure of a user's class by reflection. It knows no encoding.
 */
@NullMarked
package dev.jangada.api.internal.model;

import org.jspecify.annotations.NullMarked;
