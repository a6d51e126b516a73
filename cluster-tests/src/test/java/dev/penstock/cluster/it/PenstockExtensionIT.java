package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.client.Around;
import dev.penstock.client.Event;
import dev.penstock.client.Message;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.PenstockExtension;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Reject;
import dev.penstock.client.RetryLater;
import dev.penstock.client.SampleMessage;
import dev.penstock.client.ThrowawayNode;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Uses the extension as an application does, and so tests what a throw-away node does for all clients. */
@Tag("slow")
class PenstockExtensionIT {

    private static final Path RESOURCES = Path.of("src/test/resources/throwaway.yaml");
    private static final List<String> LAUNCHER = List.of("env", "PENSTOCK_NO_BUILD=1", "../penstock");
    private static final MessageHandler SUCCEED = message -> {};

    private static TestPostgres postgres;

    @RegisterExtension
    static final PenstockExtension PENSTOCK = new PenstockExtension(() -> postgres.url(), RESOURCES, LAUNCHER);

    @BeforeAll
    static void migrate() throws Exception {
        postgres = TestPostgres.started();
        postgres.execute("create table orders (id int primary key, at timestamptz, amount numeric)");
    }

    @AfterEach
    void empty() throws Exception {
        postgres.execute("truncate orders");
    }

    @AfterAll
    static void stop(ThrowawayNode node) throws Exception {
        try (TestPostgres server = postgres) {
            node.close();
            assertThat(server.query("select slot_name from pg_replication_slots"))
                    .isEmpty();
        }
    }

    @RepeatedTest(2)
    void shouldForgetFiringsLeasesAndDeadLetters(ThrowawayNode node) throws Exception {
        assertThat(node.client().group("changes").deadLetters()).isZero();
        postgres.execute("insert into orders values (1, now() - interval '1 day')");

        assertThat(ids(node.drain("reminders", SUCCEED))).containsExactly(1);
        MessageHandler fail = message -> {
            throw new IOException(ids(List.of(message)) + " " + message.deliveryCount());
        };
        assertThatThrownBy(() -> node.drain("changes", fail)).hasMessage("[1] 1");
        assertThatThrownBy(() -> node.drain("changes", fail)).hasMessage("[1] 2");
        assertThat(node.drain("changes", fail)).isEmpty();
        assertThat(node.client().group("changes").deadLetters()).isOne();

        postgres.execute("insert into orders values (2, now() - interval '1 day'), (3, null)");
        assertThat(node.client()
                        .receive("changes", ReceiveOptions.upTo(1).waiting(Duration.ofSeconds(30)))
                        .messages())
                .hasSize(1);
    }

    @Test
    void shouldApplyTheVerdictsOfAHandler(ThrowawayNode node) throws Exception {
        postgres.execute("insert into orders values (1)");
        MessageHandler later = message -> {
            throw new RetryLater(Duration.ofHours(1), "delivery " + message.deliveryCount());
        };
        MessageHandler reject = message -> {
            throw new Reject("no such customer");
        };

        assertThatThrownBy(() -> node.drain("changes", later)).hasMessage("delivery 1");
        assertThatThrownBy(() -> node.drain("changes", later)).hasMessage("delivery 1");
        assertThatThrownBy(() -> node.drain("changes", reject)).isInstanceOf(Reject.class);

        assertThat(node.drain("changes", reject)).isEmpty();
        assertThat(node.client().group("changes").deadLetters()).isOne();
    }

    @Test
    void shouldLeaveWhatTheHandlerCommitsToTheNextDrain(ThrowawayNode node) throws Exception {
        postgres.execute("insert into orders values (1), (2)");
        MessageHandler insert = message -> postgres.execute("insert into orders select max(id) + 1 from orders");

        assertThat(ids(node.drain("changes", insert))).containsExactly(1, 2);
        assertThat(ids(node.drain("changes", insert))).containsExactly(3, 4);
    }

    @Test
    void shouldIncludeARowThatHasBecomeDueSinceItsCommit(ThrowawayNode node) throws Exception {
        postgres.execute(
                "insert into orders values (1, now() - interval '29:59.7')",
                "select pg_sleep_until(at + '30m') from orders");

        assertThat(ids(node.drain("reminders", SUCCEED))).containsExactly(1);
    }

    @Test
    void shouldNameWhyItCannotDrain(ThrowawayNode node) throws Exception {
        postgres.execute("begin; insert into orders values (1); rollback");

        assertThatThrownBy(() -> node.drain("reminders", SUCCEED)).hasMessageContaining("roll back");
        assertThat(node.drain("changes", SUCCEED, Around.NOTHING, false)).isEmpty();
        assertThatThrownBy(() -> node.drain("missing", SUCCEED)).hasMessageContaining("'missing'");
        postgres.execute("insert into orders values (1)");
        assertThatThrownBy(() -> node.drain("changes", message -> node.reset()))
                .hasMessageContaining("one after the other");
    }

    @Test
    void shouldNameWhyItCannotStart() {
        assertThatThrownBy(() -> ThrowawayNode.start("shop", RESOURCES, LAUNCHER))
                .hasMessageContaining("must have the form");
        assertThatThrownBy(() -> ThrowawayNode.start("shop", RESOURCES, List.of("./missing")))
                .hasMessageContaining("PENSTOCK_LAUNCHER");
    }

    @Test
    void shouldMakeASampleLikeARealMessage(ThrowawayNode node) throws Exception {
        postgres.execute("insert into orders values (1, 'epoch', 19.90)");

        Event real = node.drain("changes", SUCCEED).get(0).event();
        Event sample = SampleMessage.of(
                        "public.orders", Map.of("id", 1L, "at", Instant.EPOCH, "amount", new BigDecimal("19.90")))
                .build()
                .event();

        assertThat(List.of(sample.row(), sample.key(), sample.changes()))
                .containsExactly(real.row(), real.key(), real.changes());
        assertThat(sample.json().fieldNames()).toIterable().hasSameElementsAs(real.json()::fieldNames);
        assertThat(sample.metadata().fieldNames()).toIterable().hasSameElementsAs(real.metadata()::fieldNames);
    }

    private static List<Integer> ids(List<Message> messages) {
        return messages.stream()
                .map(message -> message.event().row().path("id").asInt())
                .toList();
    }
}
