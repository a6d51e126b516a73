package dev.penstock.cluster.it;

import dev.penstock.testkit.Weight;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The tests of this class send signals to the three processes that all such classes share, or measure them. Each test gets the
 * {@link ProcessCluster} for itself, with all nodes running, and with the rows and groups that earlier tests have left in {@code main}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SharedProcesses.class)
@Weight(Weight.Kind.BY_METHOD)
@interface OnSharedProcesses {}
