/** The report of a chaos run, as Markdown and as a self-contained HTML page. */
@NullMarked
package dev.jangada.chaos.report;

import org.jspecify.annotations.NullMarked;
