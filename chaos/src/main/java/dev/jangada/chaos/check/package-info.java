/**
 * The checks A to J, which must hold under any fault. They use only the client API, and do not depend on how the
 * cluster is run or how faults are injected.
 */
@NullMarked
package dev.jangada.chaos.check;

import org.jspecify.annotations.NullMarked;
