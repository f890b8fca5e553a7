/** Commands for operating a cluster: health, events, workers, masters, certificates and the local test cluster. */
@NullMarked
package dev.jangada.cli.admin;

import org.jspecify.annotations.NullMarked;
