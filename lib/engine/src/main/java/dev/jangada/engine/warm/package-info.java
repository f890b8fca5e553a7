/** JIT warm-up for idle executors. See {@link dev.jangada.engine.warm.WarmUp}. */
@NullMarked
package dev.jangada.engine.warm;

import org.jspecify.annotations.NullMarked;
