package dev.jangada.api.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Turns off checks for a part of a job. You must then ensure yourself that the result is right.
 *
 * <pre>{@code
 * class Database {
 *     static @SuppressCheck(Check.HOST) String host() {
 *         return System.getenv("PGHOST");
 *     }
 * }
 * }</pre>
 *
 * <p>On a method or a constructor, the annotation covers its lambdas, the operators that it adds, and all that it
 * calls. On a class, it covers all methods and nested classes. On a static field, it covers the field's value and
 * initializer. It has no effect on other fields, and does not change how a job runs.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD})
public @interface SuppressCheck {
    /**
     * Returns the checks to turn off.
     *
     * @return the checks, as their messages name them
     */
    Check[] value();
}
