package dev.jangada.tables;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a record component has the unit nanoseconds. Parquet and Avro then store its times in nanoseconds
 * instead of microseconds. Such a timestamp must be in the years 1678 to 2261, and Spark cannot read it. Avro has no
 * such time of day.
 *
 * <p>A {@code long} with this annotation reads a Parquet duration of any unit as a number of nanoseconds.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Nanoseconds {}
