/**
 * The workarounds for defects and missing features of Apache Ratis 3.3.0. {@code docs/internals/ratis.md} describes
 * each defect, and names the test that fails without its workaround. Run those tests without the workarounds when Ratis
 * is upgraded, and delete what is no longer needed.
 *
 * <p>This package does not know the coordinator core. It neither copies nor replaces a class of Ratis.
 */
@NullMarked
package dev.jangada.master.ratis.workaround;

import org.jspecify.annotations.NullMarked;
