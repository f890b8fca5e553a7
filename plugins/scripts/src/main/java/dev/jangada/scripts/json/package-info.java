/**
 * JSON on the data path of script jobs. These classes find the boundaries of values without decoding them, and let bytes
 * that are not UTF-8 pass through strings unchanged. A general JSON library does neither.
 */
@NullMarked
package dev.jangada.scripts.json;

import org.jspecify.annotations.NullMarked;
