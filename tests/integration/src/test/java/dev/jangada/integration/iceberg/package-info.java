/**
 * Tests of Iceberg tables, with a real REST catalog.
 */
@NullMarked
package dev.jangada.integration.iceberg;

import org.jspecify.annotations.NullMarked;
