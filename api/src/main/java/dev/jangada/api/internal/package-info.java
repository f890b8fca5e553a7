/**
 * Internal classes that several Jangada modules share. They are not part of the API: jobs must not use them, and
 * they can change in any release.
 *
 * <p>A class belongs here if modules that do not depend on the planner need it. The public API packages do not
 * depend on this package.
 */
@NullMarked
package dev.jangada.api.internal;

import org.jspecify.annotations.NullMarked;
