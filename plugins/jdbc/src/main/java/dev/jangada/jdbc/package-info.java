/**
 * Reads queries of PostgreSQL and loads its tables, as the storage {@code postgresql://}.
 *
 * <p>Invariants: a load and its row in the {@link dev.jangada.jdbc.Ledger} are one transaction; names reach a statement
 * only in quotes, and values only as data; no password comes from anywhere but the job's secret.
 */
@NullMarked
package dev.jangada.jdbc;

import org.jspecify.annotations.NullMarked;
