package dev.penstock.broker.http.bind;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The codec of a member's value, inside any {@code Optional}, {@link Patch} and {@code List}. It may also stand on a body's type. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface As {
    Class<? extends Codec<?>> value();
}
