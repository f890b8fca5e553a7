/**
 * Check tasks, which decide what a suspended job can keep of its finished work when it resumes.
 *
 * <p>The hashes that they compare are computed elsewhere.
 */
@NullMarked
package dev.jangada.worker.task.resume;

import org.jspecify.annotations.NullMarked;
