@NullMarked
package dev.jangada.cli.doctor;

import org.jspecify.annotations.NullMarked;
