package dev.jangada.common.type;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks an output that needs columns, and can find them while the job runs; see {@link DynamicType#from}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface WritesRows {
    /** Returns the enum whose only constant is the type of the rows. */
    Class<? extends DynamicType<?>> value();
}
