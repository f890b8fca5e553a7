/**
 * Hashes the code of a Java job, for a resume and for the cache. It runs no user code.
 *
 * <p>Everything counts as changed unless it provably cannot matter. All files of the job's jars and all arguments are
 * therefore <em>shared</em>: a change affects every operator. {@code JobHashes} lists the
 * exceptions. Each pattern for them names what is safe, so that an omission repeats work and cannot keep a wrong
 * result. Add an exception only with its proof.
 */
@NullMarked
package dev.jangada.usercode.hash;

import org.jspecify.annotations.NullMarked;
