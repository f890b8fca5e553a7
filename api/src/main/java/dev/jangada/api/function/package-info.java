/**
 * The functions that a job passes to operators, and the objects through which they emit results.
 *
 * <p>Most functions are written as lambdas. They are never serialized, because the workers create them again by
 * calling {@link dev.jangada.api.JobDefinition#define JobDefinition.define}. A function can therefore capture any
 * object. If that object can change, each task attempt gets its own function, which is called by one thread only. A
 * function may throw any exception, which fails the attempt. It may return null only where that is documented.
 *
 * <p>Implement {@link Operator} when you need to set up or release a resource in each task.
 */
@NullMarked
package dev.jangada.api.function;

import org.jspecify.annotations.NullMarked;
