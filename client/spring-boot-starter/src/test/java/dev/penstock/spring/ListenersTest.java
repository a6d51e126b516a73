package dev.penstock.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Event;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Reject;
import dev.penstock.client.SampleMessage;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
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

    static class Plain {}

    static class Text {
        @PenstockListener("a")
        void handle(String row) {}
    }

    record Keyed<T>(T id) {}

    static class Unmade {
        @PenstockListener("a")
        void handle(Keyed<Runnable> row) {}
    }

    static class Base<T> {
        final List<Keyed<T>> seen = new ArrayList<>();

        @PenstockListener("a")
        void handle(Keyed<T> row) {
            seen.add(row);
        }
    }

    static class Generic extends Base<BigDecimal> {}

    interface OtherName {
        @JsonProperty("order_no")
        Object id();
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

    static class Unknown {
        @PenstockListener(value = "a", actions = "upsert")
        void handle(Order order) {}
    }

    static class Blind {
        @PenstockListener(
                value = "a",
                actions = {"insert", "delete"})
        void handle(Order order) {}
    }

    static class Rowless {
        @PenstockListener(
                value = "a",
                actions = {"insert", "truncate"})
        void handle(Order order, Event event) {}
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

    @Test
    void shouldMapAGenericRowWithTheJacksonOfTheApplication() throws Exception {
        context.registerBean(ObjectMapper.class, () -> new ObjectMapper().addMixIn(Keyed.class, OtherName.class));
        start(Generic.class, Map.of());
        Listener listener = context.getBean(Listeners.class).byGroup().get("a");

        listener.handler()
                .handle(SampleMessage.of("public.orders", Map.of("order_no", "7.0"))
                        .build());

        assertThat(context.getBean(Generic.class).seen).containsExactly(new Keyed<>(new BigDecimal("7.0")));
    }

    @ParameterizedTest
    @CsvSource({
        "Text, no row can become a java.lang.String",
        "Unmade, cannot make a java.lang.Runnable",
        "Final, static or final",
        "Later, a void method",
        "Elsewhere, without @Async",
        "Many, got 'many'",
        "Unknown, got 'upsert'",
        "Blind, a parameter for the Event too",
        "Rowless, a truncate has none",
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
        // On this thread the starter would see that a test starts it.
        CompletableFuture<Void> started = CompletableFuture.runAsync(
                () -> start(Good.class, Map.of(name, value, "penstock.consume", true)),
                task -> new Thread(task).start());

        assertThatThrownBy(started::join).hasStackTraceContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({"Good, penstock.consume, false", "Good, penstock.enabled, false", "Plain, penstock.consume, true"})
    void shouldNeedNoUrlIfNothingConsumes(String bean, String name, String value) throws Exception {
        Class<?> type = Class.forName(ListenersTest.class.getName() + "$" + bean);

        CompletableFuture.runAsync(
                        () -> start(type, Map.of("penstock.url", "", name, value)), task -> new Thread(task).start())
                .join();

        assertThat(context.getBeanNamesForType(PenstockClient.class)).hasSize(name.endsWith("enabled") ? 0 : 1);
    }

    @Test
    void shouldLetATestWithoutAClusterStartTheApplication() {
        start(Good.class, Map.of("penstock.token", "", "penstock.consume", true));

        assertThat(context.getBean(Consumers.class).report().details()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({", PT30S", "60s, PT1M"})
    void shouldGiveHandlersTheShutdownTimeoutOfBoot(@Nullable String timeout, Duration expected) {
        start(Good.class, timeout == null ? Map.of() : Map.of("spring.lifecycle.timeout-per-shutdown-phase", timeout));

        assertThat(context.getBean(Listeners.class).byGroup().values())
                .extracting(listener -> listener.options().stopTimeout())
                .containsExactly(expected);
    }

    @Test
    void shouldNotPassADeleteToAMethodThatTakesARow() {
        start(Good.class, Map.of());
        Listener listener = context.getBean(Listeners.class).byGroup().get("invoices");
        Message delete = SampleMessage.of("public.orders", Map.of("id", 7))
                .action("delete")
                .build();

        assertThatThrownBy(() -> listener.handler().handle(delete))
                .isInstanceOf(Reject.class)
                .hasMessageContaining("has the action delete");

        assertThat(context.getBean(Good.class).seen).isEmpty();
    }
}
