package dev.penstock.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.Event;
import dev.penstock.client.SampleMessage;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.samples.Clinic;

class DiscoveryTest {

    static class Registered {
        @PenstockListener("registered")
        void handle(Event event) {}
    }

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    @AfterEach
    void close() {
        context.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFindTheListenerOfEachKindOfBeanOnce(boolean isAllLazy) throws Exception {
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("test", Map.of("penstock.consume", false)));
        if (isAllLazy) {
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
        }
        context.getBeanFactory().registerSingleton("registered", new Registered());
        context.register(
                Clinic.class,
                Clinic.Idle.class,
                Clinic.Prototype.class,
                Clinic.Scoped.class,
                PenstockAutoConfiguration.class);

        context.refresh();
        assertThat(context.getBean(Clinic.Prototype.class)).isNotNull();
        for (Listener listener : context.getBean(Listeners.class).byGroup().values()) {
            listener.handler()
                    .handle(SampleMessage.of("public.visits", Map.of()).build());
        }

        assertThat(context.getBean(Listeners.class).byGroup())
                .containsOnlyKeys("eager", "lazy", "lazy-interface", "proxy", "prototype", "scoped", "registered");
        assertThat(context.getBean(Clinic.class).calls).containsExactly("advice", "method");
    }
}
