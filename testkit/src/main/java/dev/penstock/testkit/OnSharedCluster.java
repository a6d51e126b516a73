package dev.penstock.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Lends the class the three nodes that this JVM shares, with a new Postgres as their only source. A constructor or a method gets them
 * through a parameter of the type {@link TestCluster} or {@link InProcessCluster}. Such classes run one after the other, and what one has
 * created is deleted before the next begins.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SharedCluster.class)
@Weight(Weight.Kind.SHARED_CLUSTER)
public @interface OnSharedCluster {
    Class<? extends Schema> value() default Schema.Notes.class;
}
