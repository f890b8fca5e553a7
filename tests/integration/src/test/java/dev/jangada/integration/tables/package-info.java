/** Tables on real clusters, storages and databases, through the commands and the client that users have. */
@NullMarked
package dev.jangada.integration.tables;

import org.jspecify.annotations.NullMarked;
