package dev.penstock.spring;

import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;

/** Carries the trace and the user through the database, unless the starter is turned off. */
@AutoConfiguration(after = PenstockAutoConfiguration.class)
@ConditionalOnBean(Listeners.class)
@ConditionalOnProperty(name = "penstock.context.enabled")
public final class ContextAutoConfiguration {

    ContextAutoConfiguration() {}

    @Bean
    @ConditionalOnClass(name = "org.postgresql.core.BaseConnection")
    static ContextDataSources penstockContextDataSources(BeanFactory beans) {
        return new ContextDataSources(new CurrentContext(beans));
    }

    @Bean
    ListenerObservations penstockListenerObservations(ObjectProvider<ObservationRegistry> registry) {
        return new ListenerObservations(() -> registry.getIfUnique(() -> ObservationRegistry.NOOP));
    }
}
