package dev.penstock.broker.engine.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StoredBatch;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventRendererTest {

    private static final long COMMIT_MICROS = 1_795_255_200_123_456L;

    @Test
    void shouldRenderTheSampleOfTheContractByteForByte() {
        // given
        ChangeEvent update = new ChangeEvent.Builder(
                        new SourcePosition(1, Lsn.parse("0/16B3748"), 0),
                        Action.UPDATE,
                        EventSubject.table("public", "orders", List.of("id")))
                .commitMicros(COMMIT_MICROS)
                .xid(565)
                .keyHash(7)
                .record(utf8("{\"id\":42,\"status\":\"paid\",\"amount\":\"19.90\"}"))
                .changes(utf8("{\"status\":\"new\"}"))
                .unchanged(utf8("[\"note\"]"))
                .key(utf8("{\"id\":42}"))
                .build();

        // when
        RenderedEvent rendered = new EventRenderer("main").render(batch(update), 4711);

        // then
        assertThat(text(rendered))
                .isEqualTo(
                        "{\"id\":\"01M7YRRTBV000G0000000004K7\",\"offset\":\"0000000000004711\",\"action\":\"update\","
                                + "\"record\":{\"id\":42,\"status\":\"paid\",\"amount\":\"19.90\"},\"changes\":{\"status\":\"new\"},"
                                + "\"unchanged\":[\"note\"],\"metadata\":{\"stream\":\"main\",\"database\":\"shop\","
                                + "\"schema\":\"public\",\"table\":\"orders\",\"key\":{\"id\":42},\"commit_lsn\":\"0/16B3748\","
                                + "\"commit_ordinal\":0,\"commit_timestamp\":\"2026-11-21T10:00:00.123456Z\",\"xid\":565}}");
    }

    @Test
    void shouldNeedTwiceTheMemoryOfALargeEvent() {
        int bytes = 4 << 20;
        LogBatch batch = batch(new ChangeEvent.Builder(
                        new SourcePosition(1, Lsn.parse("0/1"), 0),
                        Action.INSERT,
                        EventSubject.table("public", "orders", List.of("id")))
                .record(utf8("{\"note\":\"" + "x".repeat(bytes) + "\"}"))
                .build());
        batch.decoded();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        new EventRenderer("main").render(batch, 0);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(bytes * 5L / 2);
    }

    /** Each event differs from the one before in one thing. */
    @Test
    void shouldRenderAnEventAlikeAfterAnyOther() {
        EventSubject orders = EventSubject.table("public", "orders", List.of("id"));
        EventSubject archive = EventSubject.table("archive", "orders", List.of("id"));
        List<ChangeEvent> events = List.of(
                insert(orders, "1/0", COMMIT_MICROS, 5),
                insert(archive, "1/0", COMMIT_MICROS, 5),
                insert(archive, "1/1", COMMIT_MICROS, 5),
                insert(archive, "1/1", COMMIT_MICROS + 1, 5),
                insert(archive, "1/1", COMMIT_MICROS + 1, 6));
        EventRenderer renderer = new EventRenderer("main");

        for (ChangeEvent event : events) {
            assertThat(text(renderer.render(new GroupEvent(batch(event), 0, 0))))
                    .isEqualTo(text(new EventRenderer("main").render(new GroupEvent(batch(event), 0, 0))));
        }
    }

    private static ChangeEvent insert(EventSubject table, String lsn, long commitMicros, int xid) {
        return new ChangeEvent.Builder(new SourcePosition(1, Lsn.parse(lsn), 0), Action.INSERT, table)
                .commitMicros(commitMicros)
                .xid(xid)
                .record(utf8("{}"))
                .build();
    }

    @Test
    void shouldRenderAMessageWithoutTableKeyOrTransaction() {
        // given
        ChangeEvent message = new ChangeEvent.Builder(
                        new SourcePosition(1, Lsn.parse("1/0"), 0), Action.MESSAGE, EventSubject.message("app"))
                .commitMicros(COMMIT_MICROS)
                .record(utf8("{\"prefix\":\"app\",\"content\":\"x\",\"transactional\":false}"))
                .build();

        // when
        RenderedEvent rendered = new EventRenderer("main").render(batch(message), 0);

        // then
        assertThat(text(rendered))
                .contains("\"changes\":{},\"unchanged\":[]")
                .contains("\"schema\":null,\"table\":null,\"key\":null")
                .endsWith("\"xid\":null}}");
    }

    @Test
    void shouldNameColumnsThatCouldNotBeRead() {
        // given
        ChangeEvent insert = new ChangeEvent.Builder(
                        new SourcePosition(1, Lsn.parse("1/0"), 0),
                        Action.INSERT,
                        EventSubject.table("public", "places", List.of("id")))
                .xid(565)
                .record(utf8("{\"id\":1,\"at\":\"(1,x)\"}"))
                .key(utf8("{\"id\":1}"))
                .unparsed(utf8("[\"at\"]"))
                .build();

        // then
        assertThat(text(new EventRenderer("main").render(batch(insert), 0)))
                .endsWith("\"xid\":565,\"unparsed\":[\"at\"]}}");
    }

    @Test
    void shouldLeadFromAnIdToItsOffset() {
        assertThat(EventId.of(COMMIT_MICROS, 3, 4711).getLeastSignificantBits()).isEqualTo(4711);
        assertThat(EventId.of(COMMIT_MICROS, 3, 4711).getMostSignificantBits() & 0xffff)
                .isEqualTo(3);
        assertThat(EventId.of(COMMIT_MICROS, 3, 4711).getMostSignificantBits() >>> 16)
                .isEqualTo(COMMIT_MICROS / 1000);
    }

    @Test
    void shouldEscapeNames() {
        // given
        ChangeEvent truncate = new ChangeEvent.Builder(
                        new SourcePosition(1, Lsn.parse("1/0"), 0),
                        Action.TRUNCATE,
                        EventSubject.table("w\u00e9ird \"s", "t\\\n", List.of()))
                .commitMicros(COMMIT_MICROS)
                .xid(1)
                .barrier(true)
                .build();

        // when
        RenderedEvent rendered = new EventRenderer("main").render(batch(truncate), 0);

        // then
        assertThat(text(rendered))
                .contains("\"record\":null")
                .contains("\"schema\":\"w\u00e9ird \\\"s\",\"table\":\"t\\\\\\u000a\"");
    }

    private static LogBatch batch(ChangeEvent event) {
        EventBatch.Builder builder = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
        builder.add(event);
        builder.endTransaction(new Lsn(event.position().commitLsn().value() + 8));
        byte[] encoded = BatchCodec.encode(builder.build());
        return new LogBatch(new StoredBatch(
                1, event.position().ordinal() + baseOf(event), 1, encoded, 0, 0, 0, 0, 0, List.of(), Numbering.PLAIN));
    }

    private static long baseOf(ChangeEvent event) {
        return event.action() == Action.UPDATE ? 4711 : 0;
    }

    private static String text(RenderedEvent event) {
        return new String(event.json(), StandardCharsets.UTF_8);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
