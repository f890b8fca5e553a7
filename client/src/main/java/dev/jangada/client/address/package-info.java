/**
 * The addresses of a cluster's masters and the credentials for connecting to them. All types are immutable.
 * Applications do not use this package.
 */
@NullMarked
package dev.jangada.client.address;

import org.jspecify.annotations.NullMarked;
