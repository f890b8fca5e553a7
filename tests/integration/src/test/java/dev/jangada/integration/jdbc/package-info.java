/**
 * Tests of queries and loads, with a real PostgreSQL.
 */
@NullMarked
package dev.jangada.integration.jdbc;

import org.jspecify.annotations.NullMarked;
