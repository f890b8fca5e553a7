/**
 * Lets the driver of a Hadoop program submit its jobs to Jangada. This package runs in the driver's JVM, where only
 * this plugin's jar is on the class path. It must therefore use no other module of Jangada.
 */
@NullMarked
package dev.jangada.hadoop.driver;

import org.jspecify.annotations.NullMarked;
