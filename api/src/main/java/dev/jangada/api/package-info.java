/**
 * The core of the job API: define a job, read data sets, transform them and write the results.
 *
 * <p>Start with {@link JobDefinition}. Its {@code define} method gets a {@link JobBuilder}, reads a
 * {@link DataSet} from it, and applies operators. Grouping, aggregation and joins are operators of
 * {@link KeyedDataSet}.
 *
 * <p>This module only describes jobs. It opens no files or sockets, and its only dependency is the JSpecify
 * annotations. Parameters and results are never null unless they are marked {@code Nullable}. The packages under
 * {@code dev.jangada.api.internal} are not part of the API and can change at any time.
 */
@NullMarked
package dev.jangada.api;

import org.jspecify.annotations.NullMarked;
