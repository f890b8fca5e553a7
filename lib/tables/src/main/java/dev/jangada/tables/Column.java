package dev.jangada.tables;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the column of a record component, for reading and for writing. Only exactly this name matches. Without it, a
 * component matches the column with the same name, or else the one whose name differs only in case, underscores,
 * hyphens and spaces.
 *
 * <pre>{@code
 * record Sale(@Column("Price (EUR)") BigDecimal price) {}
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Column {

    /**
     * Returns the name of the column.
     *
     * @return the name
     */
    String value();
}
