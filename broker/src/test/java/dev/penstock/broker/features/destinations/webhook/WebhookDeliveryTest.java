package dev.penstock.broker.features.destinations.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.httpclient.EndpointRequest;
import dev.penstock.base.httpclient.EndpointResponse;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.sinks.SinkSpec;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.expressions.transforms.Transforms;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.sinks.types.webhook.UnreliableEndpoint;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests of one webhook in virtual time; the test responds to each. */
class WebhookDeliveryTest {

    private static final int EVENT_OVERHEAD_BYTES = 1_024;
    private static final String URL = "https://example.com/";
    private static final GroupConfig UNORDERED =
            new GroupConfig.Builder().ordering(GroupConfig.Ordering.NONE).build();
    private static final GroupConfig ORDERED = new GroupConfig.Builder()
            .ordering(GroupConfig.Ordering.KEY)
            .maxDeliveries(3)
            .build();

    private record Sent(EndpointRequest request, CompletableFuture<EndpointResponse> response) {

        List<String> ids() {
            return UnreliableEndpoint.events(request, 1);
        }

        String body() {
            return new String(request.body(), StandardCharsets.UTF_8);
        }
    }

    private final ArrayDeque<Sent> sent = new ArrayDeque<>();
    private boolean broken;
    private final SteppedWebhooks webhooks = new SteppedWebhooks(this::send, () -> 0.5);
    private final Events events = Events.open(webhooks.log);

    private void create(GroupConfig config, int batchSize, int concurrency) {
        webhooks.create(config, batchSize, concurrency);
        webhooks.task.start();
        webhooks.run();
    }

    private CompletableFuture<EndpointResponse> send(EndpointRequest request) {
        if (broken) {
            broken = false;
            throw new IllegalStateException("broken");
        }
        sent.add(new Sent(request, new CompletableFuture<>()));
        return sent.getLast().response();
    }

    private void insert(int count) {
        events.insert(Events.ORDERS, count);
        webhooks.run();
    }

    private void update(String url, long timeoutMillis, int batchSize) {
        webhooks.served
                .update("hook", SteppedWebhooks.change(url, timeoutMillis, batchSize, 4))
                .join();
        webhooks.run();
    }

    private void respond(Sent to, int status, String body) {
        respond(to, status, body, OptionalLong.empty());
    }

    private void respond(Sent to, int status, String body, OptionalLong retryAfterMillis) {
        to.response()
                .complete(new EndpointResponse(
                        status, Failure.NONE, retryAfterMillis, Map.of(), body.getBytes(StandardCharsets.UTF_8), 1));
        webhooks.run();
    }

    private void pass(long millis) {
        webhooks.pass(millis);
    }

    private static String failed(String id) {
        return "{\"failed\":[\"" + id + "\"]}";
    }

    /** Four requests are on their way to an endpoint that has turned out to be fast. */
    private void workOffABacklog(GroupConfig config) {
        create(config, 1, 4);
        insert(400);
        for (int i = 0; i < 40; i++) {
            respond(sent.remove(), 200, "");
        }
    }

    /** Accepts the requests that are on their way now. */
    private void respondToAll() {
        List<Sent> all = List.copyOf(sent);
        sent.clear();
        all.forEach(one -> respond(one, 200, ""));
    }

    private long bodyBytes() {
        return sent.element().request().body().length;
    }

    private long appliedIndex() {
        try (MachineView view = webhooks.log.openView()) {
            return view.appliedIndex();
        }
    }

    private GroupState group() {
        try (MachineView view = webhooks.log.openView()) {
            return view.group("hook").orElseThrow();
        }
    }

    /** Promise 10: Healthy messages go on. */
    @ParameterizedTest
    @CsvSource({
        "500, 200, true", "404, 200, true", "502, 200, true", "0, 200, true", "422, 200, true",
        "500, 500, false", "400, 400, false", "503, 503, false", "401, 401, false", "0, 0, false"
    })
    void shouldGiveUpATruncateOnWhichTheHandlerFailsButNotInAnOutage(int status, int ofOthers, boolean goesOn) {
        create(new GroupConfig.Builder().ordering(GroupConfig.Ordering.KEY).build(), 1, 4);
        RowChanges changes = new RowChanges(webhooks.log);
        RowChanges.Table orders = changes.table("orders", Relation.Identity.DEFAULT);
        RowChanges.Table users = changes.table("users", Relation.Identity.DEFAULT);
        orders.truncate();
        orders.insert(1, "reloaded", "");
        boolean hasGoneOn = false;

        for (int second = 0; second < 300 && !hasGoneOn; second++) {
            users.insert(second, "new", "");
            changes.commit();
            webhooks.run();
            while (!sent.isEmpty()) {
                Sent one = sent.remove();
                hasGoneOn |= one.body().contains("reloaded");
                respond(one, one.body().contains("truncate") ? status : ofOthers, "");
            }
            if (group().exhausted() > 0) {
                LeaderSteps.makeDeadLetters(webhooks.log);
            }
            pass(1_000);
        }

        assertThat(hasGoneOn).isEqualTo(goesOn);
        assertThat(group().deadLetters()).isEqualTo(goesOn ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldUseAllConnectionsInEachRoundTripToADistantEndpoint(boolean ordered) {
        create(ordered ? ORDERED : UNORDERED, 1, 16);
        insert(16 * 20);

        for (int roundTrip = 0; roundTrip < 20; roundTrip++) {
            assertThat(sent).hasSize(16);
            pass(20);
            respondToAll();
        }
    }

    @Test
    void shouldReadAResponseAsItsRequestWasSent() {
        create(UNORDERED, 10, 4);
        insert(3);
        Sent batch = sent.remove();
        String last = batch.ids().get(2);

        update(URL, 1_000, 1);
        respond(batch, 200, failed(last));
        pass(3_000);

        assertThat(sent).singleElement().satisfies(again -> {
            assertThat(again.ids()).containsExactly(last);
            assertThat(again.body()).startsWith("{");
        });
    }

    @Test
    void shouldSendSingleEventsOnceTheBatchSizeIsOne() {
        create(ORDERED, 10, 4);

        update(URL, 1_000, 1);
        insert(3);

        assertThat(sent).hasSize(3).allSatisfy(one -> {
            assertThat(one.ids()).hasSize(1);
            assertThat(one.body()).startsWith("{");
        });
    }

    @Test
    void shouldLeaseForTheTimeoutOfTheRequest() {
        create(ORDERED, 1, 4);

        update(URL, 60_000, 1);
        insert(1);
        pass(50_000);
        respond(sent.remove(), 200, "");
        pass(20_000);

        assertThat(sent).as("sent again").isEmpty();
        assertThat(group().unsettledRows()).isZero();
    }

    @Test
    void shouldCountOnlyTheFailedEventsOfAnOrderedBatch() {
        create(ORDERED, 10, 1);
        insert(4);
        String bad = sent.element().ids().get(0);

        for (int i = 0; i < 20; i++) {
            while (!sent.isEmpty()) {
                Sent next = sent.remove();
                respond(next, 200, next.ids().contains(bad) ? failed(bad) : "");
            }
            pass(5_000);
        }

        assertThat(group().exhausted()).isEqualTo(1);
        assertThat(group().unsettledRows()).as("not acknowledged").isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"NONE, 1, 500", "NONE, 3, 500", "NONE, 2, 504", "KEY, 1, 400", "KEY, 3, 500"})
    void shouldMakeADeadLetterOnlyOfTheEventThatFailsItsBatch(GroupConfig.Ordering ordering, int max, int status) {
        create(new GroupConfig.Builder().ordering(ordering).maxDeliveries(max).build(), 10, 1);
        insert(5);
        String bad = sent.element().ids().get(2);

        for (int i = 0; i < 20; i++) {
            while (!sent.isEmpty()) {
                Sent next = sent.remove();
                respond(next, next.ids().contains(bad) ? status : 200, "");
            }
            pass(5_000);
        }

        assertThat(group().exhausted()).isOne();
        assertThat(group().unsettledRows()).as("not acknowledged").isOne();
    }

    @Test
    void shouldStoreTheStatusOfAFailedRequestWithoutItsBody() {
        create(UNORDERED, 1, 1);
        insert(1);

        respond(sent.remove(), 500, "only for administrators");

        try (MachineView view = webhooks.log.openView()) {
            assertThat(view.lastError(group(), view.unsettled(group(), 0).orElseThrow()))
                    .hasValue("the endpoint responded with status 500");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaseAndAcknowledgeInFewEntries(boolean ordered) {
        workOffABacklog(ordered ? ORDERED : UNORDERED);
        long before = appliedIndex();

        for (int i = 0; i < 160; i++) {
            assertThat(sent).as("requests at a time").hasSize(4);
            respond(sent.remove(), 200, "");
        }

        pass(50);

        assertThat(appliedIndex() - before).as("entries for 160 requests").isBetween(1L, 10L);
        assertThat(group().readPosition() - group().unsettledRows())
                .as("acknowledged")
                .isEqualTo(200);
    }

    @Test
    void shouldReleaseWhatItLeasedAheadWhileAllRequestsHang() {
        workOffABacklog(UNORDERED);
        assertThat(group().leased()).isGreaterThan(4);

        pass(7_000);

        assertThat(group().leased()).isEqualTo(4);
    }

    @Test
    void shouldNotSendWhatWasLeasedBeforeASeek() {
        workOffABacklog(UNORDERED);
        assertThat(group().leased()).isGreaterThan(4);

        webhooks.groups
                .service()
                .seek("hook", new StartPosition.Latest(), false)
                .join();
        respondToAll();

        assertThat(sent).isEmpty();
    }

    @Test
    void shouldNotSendWhatWasLeasedBeforeItsGroupWasPaused() {
        workOffABacklog(UNORDERED);

        webhooks.groups
                .service()
                .update("hook", new GroupChange.Builder().paused(true).build())
                .join();
        respondToAll();

        assertThat(sent).isEmpty();
        assertThat(group().leased()).isZero();
    }

    @Test
    void shouldEndAllItsLeasesBeforeAHandover() {
        workOffABacklog(UNORDERED);

        CompletableFuture<Void> idle = webhooks.task.drain();
        pass(500);
        assertThat(idle).isNotDone();
        respondToAll();
        pass(1_000);

        assertThat(idle).isCompleted();
        assertThat(sent).isEmpty();
        assertThat(group().leased()).isZero();

        webhooks.task.resume();
        webhooks.run();
        respondToAll();
        assertThat(webhooks.sinks.attempts("hook")).allMatch(attempt -> attempt.deliveries() == 1);
        assertThat(sent).hasSize(4);
    }

    @Test
    void shouldCountEventsAsSoonAsTheyAreRead() {
        create(ORDERED, 1, 4);
        events.insert(Events.ORDERS, 1);

        // The loop does not run yet.
        webhooks.groups.round();
        webhooks.groups.round();
        long bytes = webhooks.memory.bytes();
        webhooks.run();

        assertThat(bytes).isBetween(bodyBytes(), bodyBytes() + EVENT_OVERHEAD_BYTES);
        assertThat(webhooks.memory.bytes()).isEqualTo(bytes);
    }

    @Test
    void shouldNotJudgeAnEndpointByResponsesOfAnother() {
        create(UNORDERED, 1, 4);
        insert(1);

        update("https://example.com/new", 1_000, 1);
        respond(sent.remove(), 410, "");

        assertThat(group().paused()).isFalse();
        pass(3_000);
        assertThat(sent)
                .singleElement()
                .satisfies(again -> assertThat(again.request().url()).hasPath("/new"));
    }

    @Test
    void shouldStayResumedAfterALateResponse() {
        create(UNORDERED, 1, 4);
        insert(2);
        respond(sent.remove(), 410, "");
        assertThat(group().paused()).isTrue();

        webhooks.service.pause("hook", false).join();
        webhooks.run();
        respond(sent.remove(), 410, "");

        assertThat(group().paused()).isFalse();
    }

    @Test
    void shouldNotDisableAWebhookThatWasChangedMeanwhile() {
        create(UNORDERED, 1, 4);
        SinkSpec before = webhooks.served.spec("hook");
        webhooks.sinks.recordFailingSince(before, 5).join();

        assertThat(webhooks.sinks.disable(before, Failure.of("gone"))).isCompletedExceptionally();

        assertThat(group().paused()).isFalse();
        update(URL, 2_000, 1);
        assertThat(webhooks.service.named("hook").failingSinceWallMillis()).isEqualTo(5);
        update("https://example.com/new", 2_000, 1);
        assertThat(webhooks.service.named("hook").failingSinceWallMillis())
                .as("at another URL")
                .isZero();
    }

    @Test
    void shouldEndAPauseByResume() {
        create(UNORDERED, 1, 4);
        insert(1);
        respond(sent.remove(), 429, "", OptionalLong.of(3_600_000));
        insert(1);
        pass(10_000);
        assertThat(sent).as("during the pause").isEmpty();
        assertThat(webhooks.served.status("hook").pausedUntilWallMillis()).isPositive();

        webhooks.service.pause("hook", false).join();
        webhooks.run();

        assertThat(sent).as("the refused event and the new one").hasSize(2);
        assertThat(webhooks.served.status("hook").pausedUntilWallMillis()).isZero();
    }

    @Test
    void shouldGoOnAfterAFailureInsideTheNode() {
        create(new GroupConfig.Builder().maxDeliveries(1).build(), 1, 1);
        broken = true;
        insert(1);
        pass(5_000);

        assertThat(sent).hasSize(1);
        assertThat(webhooks.memory.bytes()).isBetween(bodyBytes(), bodyBytes() + EVENT_OVERHEAD_BYTES);
    }

    @Test
    void shouldListAttemptsAfterDeletionAndCreationDuringARequest() {
        create(UNORDERED, 1, 4);
        insert(1);
        webhooks.service.delete("hook").join();
        webhooks.run();
        webhooks.create(UNORDERED, 1, 4);
        webhooks.run();

        new ArrayList<>(sent).forEach(one -> respond(one, 200, ""));

        assertThat(webhooks.sinks.attempts("hook")).isNotEmpty();
    }

    @Test
    void shouldSendNoHiddenColumnAndNoEventOnWhichTheTransformFails() {
        create(Transforms.in(ORDERED, "{'exclude':{'*.*':['pw']},'body':'[record, 1 / record.n]'}"), 1, 4);

        events.insert(Events.ORDERS, "{\"n\":0,\"pw\":\"secret\"}", "{\"n\":1,\"pw\":\"secret\"}");
        webhooks.run();

        assertThat(sent).extracting(Sent::body).containsExactly("[{\"n\":1},1]");
        try (MachineView view = webhooks.log.openView()) {
            GroupState hook = view.group("hook").orElseThrow();
            assertThat(hook.exhausted() + hook.deadLetters()).isOne();
        }
    }

    @Test
    void shouldApplyANewTransformAlsoToMessagesThatAreLeasedAhead() {
        workOffABacklog(UNORDERED);
        TaggedFields hiding =
                Transforms.in(UNORDERED, "{'mask':{'*.*':['id']}}").settings();

        webhooks.groups
                .service()
                .update("hook", new GroupChange.Builder().build().withSettings(hiding))
                .join();
        respondToAll();

        assertThat(sent).isNotEmpty().allSatisfy(one -> assertThat(one.body()).contains("***"));
    }
}
