/** Tests of SQL on a cluster. */
@NullMarked
package dev.jangada.integration.sql;

import org.jspecify.annotations.NullMarked;
