package dev.penstock.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method of a bean the handler of a group. The method returns void, and takes any of a {@link dev.penstock.client.Message}, an
 * {@link dev.penstock.client.Event} and a record or another class for the row. It is called through the proxy of its bean, so a message is acknowledged after the
 * commit of a transactional method. All members may have placeholders.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface PenstockListener {

    /** The name of the group, which must exist. */
    String value();

    /**
     * The actions that the method takes, such as {@code insert}. The application does not start if the group can deliver another one. By default a
     * method with a parameter for the row takes {@code insert}, {@code update} and {@code read}, and any other method takes all. An event that the
     * method does not take, such as a {@code gap}, becomes a dead letter.
     */
    String[] actions() default {};

    /** The number of messages that are handled at the same time. By default it is that of the bean {@code ConsumeOptions}, or else 1. */
    String concurrency() default "";
}
