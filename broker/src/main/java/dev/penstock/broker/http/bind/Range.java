package dev.penstock.broker.http.bind;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The limits of a number, of a duration in milliseconds, or of the length of a string, a list or a map. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE_USE)
public @interface Range {
    long min() default 0;

    long max() default Long.MAX_VALUE;
}
