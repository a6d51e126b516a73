package dev.penstock.spring;

import dev.penstock.client.EventMapper;
import dev.penstock.client.PenstockClient;
import java.util.List;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Adds the client, a consumer for each {@link PenstockListener}, and with Actuator a health indicator. */
@AutoConfiguration
@ConditionalOnProperty(name = "penstock.enabled", matchIfMissing = true)
@EnableConfigurationProperties(PenstockProperties.class)
public final class PenstockAutoConfiguration {

    private static final String CLIENT = "penstockClient";
    private static final String HEALTH_ENABLED = "management.health.penstock.enabled";
    private static final List<String> TEST_PACKAGES = List.of("org.junit.", "org.testng.", "org.springframework.test.");

    /** The types of the application's mapper. Boot 4 makes the first and Boot 3 the second, and an application of Boot 4 may have both. */
    private static final List<String> JACKSONS =
            List.of("tools.jackson.databind.json.JsonMapper", "com.fasterxml.jackson.databind.ObjectMapper");

    private static final Log LOG = LogFactory.getLog(PenstockAutoConfiguration.class);

    PenstockAutoConfiguration() {}

    /** It is lazy, so that an application which does not use it needs no URL. */
    @Bean(CLIENT)
    @Lazy
    @ConditionalOnMissingBean
    PenstockClient penstockClient(PenstockProperties properties) {
        return properties.client();
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    EventMapper penstockEventMapper(ConfigurableListableBeanFactory beans) {
        ClassLoader loader = beans.getBeanClassLoader();
        for (String type : JACKSONS) {
            Object jackson = ClassUtils.isPresent(type, loader)
                    ? beans.getBeanProvider(ClassUtils.resolveClassName(type, loader))
                            .getIfUnique()
                    : null;
            if (jackson != null) {
                return EventMapper.using(jackson);
            }
        }
        return EventMapper.standard();
    }

    @Bean
    static Listeners penstockListeners(ConfigurableListableBeanFactory beans, Environment environment) {
        return new Listeners(beans, environment);
    }

    @Bean
    Consumers penstockConsumers(
            ObjectProvider<PenstockClient> client,
            ObjectProvider<Consumers.Exit> exit,
            Listeners listeners,
            ConfigurableApplicationContext context,
            PenstockProperties properties) {
        Consumers consumers = new Consumers(client::getObject, context, exit.getIfAvailable(() -> group -> {}));
        if (!properties.consume()) {
            listeners.subscribe(
                    listener -> LOG.info(listener.name() + " does not run, because penstock.consume is false"));
        } else if (isInTest() && !properties.hasCluster() && !hasOwnClient(context.getBeanFactory())) {
            listeners.subscribe(
                    listener -> LOG.warn(
                            listener.name()
                                    + " does not run in this test, because penstock.url or penstock.token is not set; @WithThrowawayNode sets both"));
        } else {
            listeners.subscribe(consumers::add);
        }
        return consumers;
    }

    /** No platform can ask an application without a web server for its liveness, so it must exit to be restarted. Boot's hook closes the context. */
    @Bean
    @ConditionalOnNotWebApplication
    @SuppressWarnings(
            "SystemExitOutsideMain") // The main method has returned, and a JVM whose last thread fails exits with 0.
    Consumers.Exit penstockExit() {
        if (isInTest()) {
            return group -> {};
        }
        return group -> {
            LOG.error("the application exits, because the consumer of the group '" + group + "' has ended");
            System.exit(1);
        };
    }

    private static boolean hasOwnClient(ConfigurableListableBeanFactory beans) {
        return !(beans.containsBeanDefinition(CLIENT)
                && beans.getBeanDefinition(CLIENT) instanceof AnnotatedBeanDefinition client
                && client.getMetadata().getClassName().equals(PenstockAutoConfiguration.class.getName()));
    }

    /** Returns whether a test is starting the application. Spring has no property for that, and its DevTools also look at the stack. */
    private static boolean isInTest() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> TEST_PACKAGES.stream().anyMatch(frame.getClassName()::startsWith)));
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
