/** Plants bugs in a private copy of the production code, to show that a check can fail. */
@NullMarked
package dev.jangada.testsupport.mutant;

import org.jspecify.annotations.NullMarked;
