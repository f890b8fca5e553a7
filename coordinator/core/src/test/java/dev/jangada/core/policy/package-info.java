/** Tests of the leader's policies. */
@NullMarked
package dev.jangada.core.policy;

import org.jspecify.annotations.NullMarked;
