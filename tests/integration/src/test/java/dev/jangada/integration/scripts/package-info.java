/** Tests of streaming jobs, and of the packages for Python and Node. */
@NullMarked
package dev.jangada.integration.scripts;

import org.jspecify.annotations.NullMarked;
