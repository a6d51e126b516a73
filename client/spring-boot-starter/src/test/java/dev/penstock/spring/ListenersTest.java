package dev.penstock.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Event;
import dev.penstock.client.Message;
import dev.penstock.client.SampleMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.Async;

class ListenersTest {

    record Order(long id) {}

    static class Good {
        final List<Object> seen = new ArrayList<>();

        @PenstockListener(value = "${group}", concurrency = "${threads:3}")
        void handle(Message message, Order order, Event event) throws IOException {
            seen.addAll(List.of(message, order, event));
            throw new IOException("refused");
        }
    }

    static class Text {
        @PenstockListener("a")
        void handle(String row) {}
    }

    static class Final {
        @PenstockListener("a")
        final void handle(Order order) {}
    }

    static class Later {
        @PenstockListener("a")
        CompletableFuture<Order> handle(Order order) {
            return CompletableFuture.completedFuture(order);
        }
    }

    @Async
    static class Elsewhere {
        @PenstockListener("a")
        void handle(Order order) {}
    }

    static class Many {
        @PenstockListener(value = "a", concurrency = "many")
        void handle(Order order) {}
    }

    static class Twice {
        @PenstockListener("a")
        void handle(Order order) {}

        @PenstockListener("a")
        void handle(Event event) {}
    }

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    @AfterEach
    void close() {
        context.close();
    }

    private void start(Class<?> bean, Map<String, Object> more) {
        Map<String, Object> properties = Map.of(
                "group",
                "invoices",
                "penstock.url",
                "http://127.0.0.1:1",
                "penstock.token",
                "id.secret",
                "penstock.consume",
                false);
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("usual", properties));
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("more", more));
        context.register(bean, PenstockAutoConfiguration.class);
        context.refresh();
    }

    @Test
    void shouldPassTheRowAndThrowWhatTheMethodThrows() {
        context.registerBean(
                ConsumeOptions.class, () -> ConsumeOptions.defaults().batch(5));
        start(Good.class, Map.of());
        Listener listener = context.getBean(Listeners.class).byGroup().get("invoices");
        Message message = SampleMessage.of("public.orders", Map.of("id", 7)).build();

        assertThatThrownBy(() -> listener.handler().handle(message)).isInstanceOf(IOException.class);

        assertThat(context.getBean(Good.class).seen).containsExactly(message, new Order(7), message.event());
        assertThat(List.of(listener.options().concurrency(), listener.options().batch()))
                .containsExactly(3, 5);
    }

    @ParameterizedTest
    @CsvSource({
        "Text, a parameter is a java.lang.String",
        "Final, static or final",
        "Later, a void method",
        "Elsewhere, without @Async",
        "Many, got 'many'",
        "Twice, one handler for the group 'a'"
    })
    void shouldNotStartWithAMethodThatCannotBeAHandler(String bean, String reason) throws Exception {
        Class<?> type = Class.forName(ListenersTest.class.getName() + "$" + bean);

        assertThatThrownBy(() -> start(type, Map.of())).hasMessageContainingAll(bean + ".handle", reason);
    }

    @ParameterizedTest
    @CsvSource({
        "penstock.url, '', the URL is not set",
        "penstock.token, '', the token is not set",
        "penstock.ca-file, missing.crt, missing.crt"
    })
    void shouldNotStartWithABadProperty(String name, String value, String reason) {
        assertThatThrownBy(() -> start(Good.class, Map.of(name, value))).hasStackTraceContaining(reason);
    }
}
