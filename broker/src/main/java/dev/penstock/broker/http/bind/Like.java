package dev.penstock.broker.http.bind;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The type that describes a member whose value is JSON already, inside any {@code Optional}, {@link Patch} and {@code List}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Like {
    Class<?> value();
}
