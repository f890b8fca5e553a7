/** The worker's cache of job jars, which are fetched from the masters by digest. */
@NullMarked
package dev.jangada.worker.artifact;

import org.jspecify.annotations.NullMarked;
