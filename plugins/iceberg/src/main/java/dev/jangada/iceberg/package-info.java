/**
 * Connects tables of Apache Iceberg to jobs, as the storage {@code iceberg://}. The classes of this package load
 * none of Iceberg's until a job names such a table.
 */
@NullMarked
package dev.jangada.iceberg;

import org.jspecify.annotations.NullMarked;
