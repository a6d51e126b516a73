package dev.penstock.cluster.it;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/** Runs a test with each of the {@link ExampleVersions} of an example, which it gets as a {@code Path} in its first parameter. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@ArgumentsSource(ExampleVersions.class)
@interface EachVersion {
    /** A program, the directory of an application, or a page of the manual, from the root of the checkout. */
    String value();
}
