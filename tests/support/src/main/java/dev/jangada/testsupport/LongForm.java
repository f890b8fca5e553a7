package dev.jangada.testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Moves a test to the long form of its suite. */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Tag(Tier.LONG_TAG)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface LongForm {}
