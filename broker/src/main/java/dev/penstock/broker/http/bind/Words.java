package dev.penstock.broker.http.bind;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The values that a string can have, where no enum has them. In a list it stands on the items: {@code List<@Words(…) String>}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE_USE)
public @interface Words {
    String[] value();
}
