/**
 * Finds tables in catalogs, and reaches their files through Jangada's storages.
 *
 * <p>Invariant: an executor in the sandbox never asks a catalog. It gets the places of its tables from its worker.
 */
@NullMarked
package dev.jangada.iceberg.catalog;

import org.jspecify.annotations.NullMarked;
