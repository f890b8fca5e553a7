/**
 * Finds from the bytecode of a function which components of a record it reads, and whether it does anything else.
 *
 * <p>The analysis knows a few forms of code, and says nothing about any other. A wrong answer would change results, so
 * each form that it accepts needs a test beside one that it must refuse. It runs no user code.
 */
@NullMarked
package dev.jangada.usercode.component;

import org.jspecify.annotations.NullMarked;
