package dev.jangada.chaos.junit;

import dev.jangada.chaos.fault.FaultKind;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Repeatedly injects and heals faults in the test's {@link JangadaCluster} while the test runs. On a class, it applies
 * to every test method.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Chaos {
    /** The seed that determines the faults, their times and their targets. */
    long seed() default 1;

    /** The kinds of fault to inject. */
    FaultKind[] faults() default {FaultKind.KILL, FaultKind.PAUSE, FaultKind.PARTITION, FaultKind.DELAY};
}
