/** Reads class files and analyzes their methods, for the checks and the hashes of code. It runs no user code. */
@NullMarked
package dev.jangada.usercode.classfile;

import org.jspecify.annotations.NullMarked;
