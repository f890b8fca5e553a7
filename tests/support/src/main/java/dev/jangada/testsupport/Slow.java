package dev.jangada.testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Moves a unit test from {@code mvn verify} to the short form of its suite, because it takes long or needs a tool. */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Tag(Tier.SLOW_TAG)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Slow {}
