/**
 * Injects faults at named methods inside a process, using a Java agent. Any method can be hooked, without support from
 * production code.
 *
 * <p>A test uses {@link dev.jangada.chaos.hook.HookFile} to control the {@link dev.jangada.chaos.hook.HookAgent} in the
 * target process.
 */
@NullMarked
package dev.jangada.chaos.hook;

import org.jspecify.annotations.NullMarked;
