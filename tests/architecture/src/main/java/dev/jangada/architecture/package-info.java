/**
 * Tests of the project's rules: module dependencies, the determinism of the core, and code style. Each rule is also run
 * on a fixture that breaks it, to show that the rule detects violations.
 *
 * <p>This module has no production code. The rules are in its test sources.
 */
@NullMarked
package dev.jangada.architecture;

import org.jspecify.annotations.NullMarked;
