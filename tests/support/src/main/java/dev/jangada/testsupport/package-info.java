/** What the tests of all modules share. It depends on no other module, and no product code may use it. */
@NullMarked
package dev.jangada.testsupport;

import org.jspecify.annotations.NullMarked;
