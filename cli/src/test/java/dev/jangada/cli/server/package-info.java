@NullMarked
package dev.jangada.cli.server;

import org.jspecify.annotations.NullMarked;
