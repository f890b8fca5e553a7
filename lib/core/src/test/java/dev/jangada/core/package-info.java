/** Tests of the core: stories told as transcripts, and a seeded random test. */
@NullMarked
package dev.jangada.core;

import org.jspecify.annotations.NullMarked;
