package dev.jangada.tables;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the size with which the decimals in a record component are written. A value that does not fit fails the job;
 * it is never rounded. Parquet and Avro need a size. Without one, text formats write each value with its own scale.
 * Reading ignores the annotation. An {@code average} that {@code aggregate} computes for the component is rounded half
 * up to the scale, so it fits.
 *
 * <pre>{@code
 * record Sale(@Decimal(precision = 12, scale = 2) BigDecimal price) {}
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Decimal {

    /**
     * Returns the total number of digits, from 1 to 500. Spark and DuckDB support at most 38.
     *
     * @return the precision
     */
    int precision();

    /**
     * Returns the number of digits after the point, from 0 to the precision.
     *
     * @return the scale
     */
    int scale();
}
