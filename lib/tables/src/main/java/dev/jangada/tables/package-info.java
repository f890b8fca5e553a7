/**
 * Reads and writes tables: {@link dev.jangada.tables.Csv}, {@link dev.jangada.tables.Json},
 * {@link dev.jangada.tables.Parquet} and {@link dev.jangada.tables.Avro}.
 *
 * <pre>{@code
 * record Visit(String user, LocalDate day, Optional<BigDecimal> amount) {}
 *
 * job.read(Csv.of(Visit.class)).write(Parquet.output().partitionedBy("day"));
 * }</pre>
 *
 * <p>The record class is both the schema and the projection. Its components are matched with the columns of each file
 * by name, and other columns are not converted. A missing value needs an {@code Optional}. A value is converted only if
 * nothing is lost. The subpackages are not part of the API.
 */
@NullMarked
package dev.jangada.tables;

import org.jspecify.annotations.NullMarked;
