package dev.penstock.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;

/**
 * Gives a {@code @SpringBootTest} a {@link dev.penstock.client.ThrowawayNode} on its database, and resets it before each test. No consumer runs:
 * a test calls the handlers through {@link TestListeners}. The node starts after the migrations, and ends with the application context.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Import(ThrowawayNodeBeans.class)
@TestPropertySource(properties = "penstock.enabled=true")
@ExtendWith(ResetBeforeEach.class)
public @interface WithThrowawayNode {}
