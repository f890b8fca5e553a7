/** Tests of the core: transcripts, limits and a seeded random test. */
@NullMarked
package dev.jangada.core;

import org.jspecify.annotations.NullMarked;
