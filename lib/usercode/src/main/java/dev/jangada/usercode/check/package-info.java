/**
 * The checks that read the bytecode of a job. They run no user code.
 *
 * <p>Do not add patterns here. A form of code does not show its purpose, so prefer a check that observes a function.
 */
@NullMarked
package dev.jangada.usercode.check;

import org.jspecify.annotations.NullMarked;
