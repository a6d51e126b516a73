package dev.penstock.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Lends the class three nodes that run in this JVM, with a new Postgres as their only source. A constructor or a method gets them
 * through a parameter of the type {@link TestCluster} or {@link InProcessCluster}. The tests of the class share the nodes.
 * No later class gets them, because the offsets of a stream with a used name do not begin at 0.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SharedCluster.class)
@Weight(Weight.Kind.SHARED_CLUSTER)
public @interface OnSharedCluster {
    Class<? extends Schema> value() default Schema.Notes.class;

    /** If true, each test has nodes and a Postgres of its own, and calls {@link TestCluster#addSource} when it has prepared that. */
    boolean perTest() default false;
}
