package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient.RawResponse;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.Message;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Reject;
import dev.penstock.client.RetryLater;
import dev.penstock.replicator.pgoutput.Relation;
import java.io.IOException;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer says "never again" or "later", over the wire and from a handler of the Java client. */
@Timeout(60)
class VerdictsTest extends OnTestNode {

    private RawResponse send(String method, String path, String body) throws IOException {
        return client.call(method, "/v1/groups" + path, TestNode.ADMIN, body.replace('\'', '"'));
    }

    private JsonNode call(String method, String path, String body) throws IOException {
        RawResponse response = send(method, path, body);
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return Json.trustedObject(response.body());
    }

    private String settle(String request, String receipt, String members) throws IOException {
        return call("POST", "/g/" + request, "{'receipts':['" + receipt + "']" + members + "}")
                .at("/results/0/error")
                .asText("ok");
    }

    private DeliveredMessage next() {
        return node.groups.receive("g", 1).deliveries().getFirst();
    }

    private JsonNode deadLetters() throws IOException {
        LeaderSteps.makeDeadLetters(node.stored);
        return call("GET", "/g/dead-letters", "").path("dead_letters");
    }

    private GroupConsumer start(MessageHandler handler, ConsumeOptions options) {
        GroupConsumer consumer =
                new PenstockClient(node.uri(), "ADMIN." + TestNode.SECRET).consumer("g", handler, options);
        new Thread(consumer).start();
        return consumer;
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "key"})
    void shouldWaitForTheDelayAloneAndNotCountTheLastDelivery(String ordering) throws IOException {
        call("POST", "", "{'name':'g','max_deliveries':1,'backoff':'1h','ordering':'" + ordering + "'}");
        node.groups.insert(1);
        String receipt = next().receipt();

        assertThat(settle("retry-later", receipt, ",'delay':'1m','error':'busy'"))
                .isEqualTo("ok");

        assertThat(settle("retry-later", receipt, ",'delay':'1h'")).isEqualTo("LEASE_LOST");
        assertThat(settle("extend", receipt, ",'visibility_timeout':'1h'")).isEqualTo("LEASE_LOST");
        assertThat(call("GET", "/g/messages", "").findValuesAsText("last_error"))
                .containsExactly("busy");
        node.groups.log.advance(50_000);
        assertThat(node.groups.receive("g", 1).deliveries()).isEmpty();
        node.groups.log.advance(10_000);
        DeliveredMessage again = next();
        assertThat(again.deliveryCount()).isOne();

        settle("retry-later", again.receipt(), ",'delay':'12h'");
        call("POST", "/g/retry-now", "{}");
        assertThat(next().deliveryCount()).isOne();
    }

    @Test
    void shouldRejectWithoutALimitOfDeliveriesAlsoAfterARedrive() throws IOException {
        call("POST", "", "{'name':'g'}");
        node.groups.insert(1);
        String receipt = next().receipt();

        assertThat(settle("reject", receipt, ",'error':'no such customer'")).isEqualTo("ok");

        assertThat(deadLetters().at("/0/reason").asText()).isEqualTo("rejected");
        assertThat(deadLetters().at("/0/last_error").asText()).isEqualTo("no such customer");
        assertThat(settle("reject", receipt, "")).isEqualTo("SETTLED");
        call("POST", "/g/redrive", "{}");
        assertThat(settle("reject", receipt, "")).isEqualTo("LEASE_LOST");
        assertThat(settle("retry-later", next().receipt(), ",'delay':'0s'")).isEqualTo("ok");
        node.groups.log.advance(1);
        assertThat(settle("reject", next().receipt(), "")).isEqualTo("ok");
        assertThat(deadLetters().at("/0/last_error").asText()).isEqualTo("the consumer has rejected this message");
    }

    @Test
    void shouldMoveARejectedMessageToTheDeadLetterGroup() throws IOException {
        call("POST", "", "{'name':'failed','filter':{'actions':['delete']}}");
        call("POST", "", "{'name':'g','dead_letter_group':'failed'}");
        node.groups.insert(1);

        settle("reject", next().receipt(), ",'error':'no such customer'");

        assertThat(deadLetters()).isEmpty();
        assertThat(node.groups.receive("failed", 9).deliveries()).hasSize(1);
    }

    @Test
    void shouldRefuseABadDelay() throws IOException {
        call("POST", "", "{'name':'g'}");

        for (String delay : List.of("", ",'delay':'13h'", ",'delay':-1")) {
            assertThat(send("POST", "/g/retry-later", "{'receipts':['r']" + delay + "}")
                            .status())
                    .isEqualTo(400);
        }
    }

    @Test
    void shouldKeepTheOrderOfARowWhoseHandlerThrowsWrappedVerdicts() throws IOException {
        // given
        call("POST", "", "{'name':'g','ordering':'key','max_deliveries':2}");
        RowChanges changes = new RowChanges(node.stored);
        changes.table("orders", Relation.Identity.DEFAULT)
                .insert(1, "new", "")
                .update(1, "bad", "")
                .update(1, "paid", "");
        changes.commit();
        List<String> calls = new CopyOnWriteArrayList<>();
        List<Throwable> errors = new CopyOnWriteArrayList<>();
        MessageHandler handler = message -> {
            long offset = Long.parseLong(message.event().offset());
            calls.add(offset + "/" + message.deliveryCount());
            if (calls.size() <= 3) {
                throw new CompletionException(new RetryLater(Duration.ofSeconds(Long.MAX_VALUE, 1)));
            } else if (offset == 1) {
                throw new UndeclaredThrowableException(new Reject("no such customer"));
            }
        };

        // when
        try (GroupConsumer _ =
                start(handler, ConsumeOptions.defaults().concurrency(4).onError((e, _) -> errors.add(e)))) {
            await().forever().until(() -> {
                call("POST", "/g/retry-now", "{}");
                return deadLetters().size() == 1 && node.groups.unsettled("g") == 0 && calls.contains("2/1");
            });
        }

        // then
        assertThat(calls).containsExactly("0/1", "0/1", "0/1", "0/1", "1/1", "2/1");
        assertThat(errors).singleElement().isInstanceOf(UndeclaredThrowableException.class);
        assertThat(deadLetters().findValuesAsText("last_error")).containsExactly("no such customer");
    }

    @Test
    void shouldNotRejectForAHandlerThatHasTimedOut() throws IOException {
        call("POST", "", "{'name':'g','backoff':'1h'}");
        node.groups.insert(1);
        MessageHandler handler = (Message _) -> {
            try {
                Thread.currentThread().join();
            } catch (InterruptedException e) {
                throw new Reject("interrupted", e);
            }
        };

        assertThat(firstFailure(handler, Duration.ofMillis(1))).contains("TimeoutException");
    }

    @Test
    void shouldReportAnOrdinaryFailureIfTheClusterRefusesAVerdict() throws IOException {
        call("POST", "", "{'name':'g','delivery':'pulse','filter':{'tables':['public.orders']}}");
        node.groups.insert(1);
        MessageHandler handler = _ -> {
            throw new Reject("no such customer");
        };

        assertThat(firstFailure(handler, Duration.ZERO)).isEqualTo("no such customer");
    }

    /** Returns the error of a message that then waits for its retry. */
    private String firstFailure(MessageHandler handler, Duration timeout) throws IOException {
        try (GroupConsumer _ =
                start(handler, ConsumeOptions.defaults().timeout(timeout).onError((_, _) -> {}))) {
            await().forever().until(() -> node.groups.state("g").delayed() == 1);
        }
        return call("GET", "/g/messages", "").findPath("last_error").asText();
    }
}
