/**
 * The built-in jobs, which also serve as examples. Each job is one class that depends only on {@code dev.jangada.api}.
 * {@link dev.jangada.examples.BuiltInJobs} lists them by name.
 *
 * <p>Start with {@link dev.jangada.examples.WordCount}. Then see {@link dev.jangada.examples.VisitsByCountry} for a
 * join, {@link dev.jangada.examples.Sessions} for a secondary sort, and {@link dev.jangada.examples.PageRank} for a
 * loop.
 *
 * <p>Every job in this package is deterministic and passes invalid UTF-8 through unchanged. Input and output columns
 * are separated by tabs.
 */
@NullMarked
package dev.jangada.examples;

import org.jspecify.annotations.NullMarked;
