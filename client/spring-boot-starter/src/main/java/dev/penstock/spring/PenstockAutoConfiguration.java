package dev.penstock.spring;

import dev.penstock.client.PenstockClient;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds the client, a consumer for each {@link PenstockListener}, and with Actuator a health indicator. */
@AutoConfiguration
@EnableConfigurationProperties(PenstockProperties.class)
public final class PenstockAutoConfiguration {

    private static final String HEALTH_ENABLED = "management.health.penstock.enabled";

    PenstockAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    PenstockClient penstockClient(PenstockProperties properties) {
        return properties.client();
    }

    @Bean
    Listeners penstockListeners(ConfigurableListableBeanFactory beans) {
        return new Listeners(beans);
    }

    @Bean
    Consumers penstockConsumers(
            PenstockClient client,
            Listeners listeners,
            ApplicationEventPublisher events,
            PenstockProperties properties) {
        return new Consumers(client, listeners, events, properties.consume());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @ConditionalOnProperty(name = HEALTH_ENABLED, matchIfMissing = true)
    static final class HealthOfBoot3 {

        @Bean
        org.springframework.boot.actuate.health.HealthIndicator penstockHealthIndicator(Consumers consumers) {
            return () -> {
                Consumers.Report report = consumers.report();
                return org.springframework.boot.actuate.health.Health.status(report.isUp() ? "UP" : "DOWN")
                        .withDetails(report.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @ConditionalOnProperty(name = HEALTH_ENABLED, matchIfMissing = true)
    static final class HealthOfBoot4 {

        @Bean
        org.springframework.boot.health.contributor.HealthIndicator penstockHealthIndicator(Consumers consumers) {
            return () -> {
                Consumers.Report report = consumers.report();
                return org.springframework.boot.health.contributor.Health.status(report.isUp() ? "UP" : "DOWN")
                        .withDetails(report.details())
                        .build();
            };
        }
    }
}
