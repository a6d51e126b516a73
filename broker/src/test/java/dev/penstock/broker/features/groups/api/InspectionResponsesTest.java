package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.features.groups.inspect.BlockedReason;
import dev.penstock.broker.features.groups.inspect.EventTrace.InGroup;
import dev.penstock.broker.features.groups.inspect.EventTrace.Standing;
import dev.penstock.broker.features.groups.inspect.EventTrace.Trace;
import dev.penstock.broker.features.groups.inspect.GroupInspection.BlockedKeyEvents;
import dev.penstock.broker.features.groups.inspect.GroupInspection.BlockedKeyPage;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Messages;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Place;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Unsettled;
import dev.penstock.broker.features.streams.api.EventPreview;
import dev.penstock.broker.http.FakeEvents;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Messages in flight and blocked, and traces, as JSON. */
class InspectionResponsesTest {

    private static String text(Response response) {
        StringBuilder text = new StringBuilder();
        response.body().forEach(part -> text.append(new String(part, StandardCharsets.UTF_8)));
        return text.toString();
    }

    private static Unsettled unsettled(
            long offset, State state, OptionalLong remaining, Optional<RenderedEvent> event) {
        UnsettledMessage message = new UnsettledMessage(
                offset, state, new LeaseRef(offset, 7, 0), 5_000, 3, 1_790_000_001_500L, KeyOrder.NONE);
        return new Unsettled(message, message.offset(), remaining, event, Optional.empty(), false);
    }

    private static RenderedEvent withoutJson(long offset) {
        RenderedEvent event = FakeEvents.event(offset);
        return new RenderedEvent(
                offset,
                event.id(),
                new byte[0],
                event.action(),
                event.schema(),
                event.table(),
                event.commitLsn(),
                event.commitMicros());
    }

    @Test
    void shouldListWhatIsUnsettled() {
        // given
        Messages found = new Messages(
                90,
                1_790_000_060_000L,
                List.of(
                        unsettled(4, State.LEASED, OptionalLong.of(12_500), Optional.of(withoutJson(4))),
                        unsettled(5, State.READY, OptionalLong.empty(), Optional.empty())),
                OptionalLong.of(9));

        // when
        Response response = InspectionApi.messages(found, EventPreview.NONE).toResponse();

        // then
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.logIndex()).isEqualTo(90);
        assertThat(text(response))
                .isEqualTo("{\"messages\":[{\"offset\":\"0000000000000004\",\"id\":\""
                        + withoutJson(4).ulid()
                        + "\",\"table\":\"public.orders\",\"action\":\"insert\",\"state\":\"in_flight\","
                        + "\"delivery_count\":3,\"first_delivered_at\":\"2026-09-21T14:13:21.500Z\",\"last_delivered_at\":\"2026-09-21T14:13:21.500Z\","
                        + "\"ends_in\":\"12500ms\",\"ends_at\":\"2026-09-21T14:14:32.500Z\"},"
                        + "{\"offset\":\"0000000000000005\",\"id\":null,\"table\":null,\"action\":null,"
                        + "\"state\":\"ready\",\"delivery_count\":3,\"first_delivered_at\":\"2026-09-21T14:13:21.500Z\",\"last_delivered_at\":\"2026-09-21T14:13:21.500Z\"}],"
                        + "\"next\":\"0000000000000009\"}");
    }

    @Test
    void shouldShowTheEventsBytesAsTheyAre() {
        RenderedEvent event = FakeEvents.event(4);
        Messages found = new Messages(
                90,
                0,
                List.of(
                        unsettled(4, State.LEASED, OptionalLong.of(1), Optional.of(event)),
                        unsettled(4, State.LEASED, OptionalLong.of(1), Optional.of(event))),
                OptionalLong.empty());

        String text = text(InspectionApi.messages(found, EventPreview.NONE).toResponse());

        assertThat(text).contains(",\"event\":" + new String(event.json(), StandardCharsets.UTF_8) + "}");
        assertThat(Json.object(text.getBytes(StandardCharsets.UTF_8)).path("messages"))
                .hasSize(2);
        assertThat(text).endsWith("],\"next\":null}");
    }

    @Test
    void shouldSayWhyKeysWait() {
        // given
        BlockedKeyPage found = new BlockedKeyPage(
                91,
                0,
                List.of(
                        new BlockedKeyEvents(
                                new BlockedKey(0xff00000000000001L, 6, 7),
                                Optional.of("public.orders"),
                                Optional.of(withoutJson(6)),
                                BlockedReason.KEY,
                                Optional.of(unsettled(4, State.DELAYED, OptionalLong.of(30_000), Optional.empty()))),
                        new BlockedKeyEvents(
                                new BlockedKey(1, 8, 7),
                                Optional.empty(),
                                Optional.empty(),
                                BlockedReason.NOTHING,
                                Optional.empty())),
                Optional.of(new Place(9, 0xabcL)));

        // when
        Response response = InspectionApi.blocked(found, EventPreview.NONE).toResponse();

        // then
        assertThat(response.logIndex()).isEqualTo(91);
        assertThat(text(response))
                .isEqualTo("{\"parked\":[{\"key_hash\":\"ff00000000000001\",\"table\":\"public.orders\","
                        + "\"offset\":\"0000000000000006\",\"id\":\""
                        + withoutJson(6).ulid() + "\",\"why\":\"key\","
                        + "\"blocked_by\":{\"offset\":\"0000000000000004\",\"id\":null,\"table\":null,\"action\":null,"
                        + "\"state\":\"delayed\",\"delivery_count\":3,\"first_delivered_at\":\"2026-09-21T14:13:21.500Z\",\"last_delivered_at\":\"2026-09-21T14:13:21.500Z\","
                        + "\"ends_in\":\"30s\",\"ends_at\":\"1970-01-01T00:00:30Z\"}},"
                        + "{\"key_hash\":\"0000000000000001\",\"table\":null,\"offset\":\"0000000000000008\",\"id\":null,"
                        + "\"why\":\"nothing\"}],\"next\":\"0000000000000009-0000000000000abc\"}");
    }

    @Test
    void shouldTraceAnEventThroughTheGroups() {
        // given
        LogBatch batch = batchOf(4);
        InGroup blocked = new InGroup(
                "orders",
                Standing.PARKED,
                Optional.empty(),
                Optional.of(BlockedReason.KEY),
                Optional.of(unsettled(3, State.LEASED, OptionalLong.of(1_000), Optional.of(withoutJson(3)))),
                Optional.empty());
        InGroup out = new InGroup(
                "secret",
                Standing.UNSETTLED,
                Optional.of(unsettled(4, State.DELAYED, OptionalLong.of(1_000), Optional.of(withoutJson(4)))),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        Trace trace = new Trace(
                92, 0, withoutJson(4), new SourcePosition(1, new Lsn(0x16B3748L), 2), batch, List.of(blocked, out));

        // when
        String all = text(TraceApi.reply(
                        "main",
                        trace,
                        new TraceApi.Page(Optional.empty(), "", Optional.empty()),
                        group -> Optional.empty())
                .toResponse());

        // then
        assertThat(all)
                .isEqualTo("{\"id\":\"" + withoutJson(4).ulid()
                        + "\",\"stream\":\"main\",\"offset\":\"0000000000000004\",\"table\":\"public.orders\","
                        + "\"action\":\"insert\",\"position\":{\"epoch\":1,\"commit_lsn\":\"0/16B3748\",\"commit_ordinal\":2},"
                        + "\"committed_at\":\"2026-09-21T14:13:20.123456Z\",\"appended_at\":\"2026-09-21T14:13:21Z\","
                        + "\"log_index\":17,\"batch\":{\"offset\":\"0000000000000004\",\"events\":1},"
                        + "\"counts\":{\"delayed\":1,\"parked\":1},\"next\":null,\"groups\":["
                        + "{\"group\":\"orders\",\"state\":\"parked\",\"why\":\"key\",\"blocked_by\":{\"offset\":\"0000000000000003\",\"id\":\""
                        + withoutJson(3).ulid()
                        + "\",\"table\":\"public.orders\",\"action\":\"insert\",\"state\":\"in_flight\",\"delivery_count\":3,"
                        + "\"first_delivered_at\":\"2026-09-21T14:13:21.500Z\",\"last_delivered_at\":\"2026-09-21T14:13:21.500Z\","
                        + "\"ends_in\":\"1s\",\"ends_at\":\"1970-01-01T00:00:01Z\"}},"
                        + "{\"group\":\"secret\",\"state\":\"delayed\",\"delivery_count\":3,"
                        + "\"first_delivered_at\":\"2026-09-21T14:13:21.500Z\",\"last_delivered_at\":\"2026-09-21T14:13:21.500Z\","
                        + "\"ends_in\":\"1s\",\"ends_at\":\"1970-01-01T00:00:01Z\"}]}");
    }

    private static LogBatch batchOf(long offset) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
        batch.add(new ChangeEvent.Builder(
                        new SourcePosition(1, new Lsn(0x16B3748L), 2),
                        Action.INSERT,
                        EventSubject.table("public", "orders", List.of("id")))
                .commitMicros(1)
                .xid(1)
                .keyHash(1)
                .build());
        byte[] encoded = BatchCodec.encode(batch.build());
        return new LogBatch(
                new StoredBatch(1, offset, 1, encoded, 17, 0, 1_790_000_001_000L, 0, 0, List.of(), Numbering.PLAIN));
    }
}
