/**
 * The exception that reports a mistake in a job. It has its own package so that all other API packages can throw
 * it.
 */
@NullMarked
package dev.jangada.api.error;

import org.jspecify.annotations.NullMarked;
