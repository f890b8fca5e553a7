/**
 * The cache of the results of units, which outlives a job. A result is used only if all that it depends on is
 * unchanged. No failure of the cache may fail a task. See {@code docs/internals/formats/cache.md}.
 */
@NullMarked
package dev.jangada.engine.cache;

import org.jspecify.annotations.NullMarked;
