/**
 * JSON strings on the data path of script jobs. Bytes that are not UTF-8 pass through them unchanged, which a general
 * JSON library does not allow.
 */
@NullMarked
package dev.jangada.scripts.json;

import org.jspecify.annotations.NullMarked;
