package dev.penstock.broker.http.bind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.function.Consumer;

/** Edits the {@link Safe} members of a record for the scopes {@code view} and {@code monitor}, where one depends on another. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Redact {
    Class<? extends Consumer<ObjectNode>>[] value();
}
