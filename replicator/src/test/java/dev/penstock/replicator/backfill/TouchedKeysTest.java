package dev.penstock.replicator.backfill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceSession.KeyFacts;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.SourcePosition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The snapshot of rows 1 to 4 sees transactions below 100; each row has a large value. */
class TouchedKeysTest {

    private static final int SEEN = 99;
    private static final int UNSEEN = 100;
    private static final byte[] NONE = ChangeEvent.ABSENT;
    private static final byte[] BIG = "[\"big\"]".getBytes(StandardCharsets.UTF_8);

    private static final Relation RELATION = new Relation(
            1,
            "x",
            "t",
            Relation.Identity.DEFAULT,
            List.of(
                    new Relation.Column("id", true, 23),
                    new Relation.Column("v", false, 25),
                    new Relation.Column("big", false, 25)));

    private final TouchedKeys touched = new TouchedKeys();
    private TableRenderer table;

    @BeforeEach
    void prepare() throws EventTooLargeException {
        table = new TableRenderer(RELATION, List.of("id"), false, Map.of(), NumberForms.USUAL, new JsonBytes(1 << 20));
    }

    private static byte[] key(Object id) {
        return ("{\"id\":" + id + "}").getBytes(StandardCharsets.UTF_8);
    }

    private static ChangeEvent event(Action action, byte[] key, byte[] unchanged, int xid) {
        EventSubject subject = EventSubject.table("x", "t", List.of("id"));
        return new ChangeEvent.Builder(SourcePosition.ORIGIN, action, subject)
                .xid(xid)
                .keyHash(1)
                .record(key)
                .unchanged(unchanged)
                .key(key)
                .build();
    }

    private static ReadRows rows(Object... ids) {
        List<ChangeEvent> events = Arrays.stream(ids)
                .map(id -> event(Action.READ, key(id), NONE, 0))
                .toList();
        List<Tuple> tuples =
                Arrays.stream(ids).map(id -> row(id, "read", "large " + id)).toList();
        KeyFacts key = new KeyFacts(List.of("id"), false);
        return new ReadRows(
                new RowReader.Rows(
                        Snapshot.parse("100:100:"), 0, RELATION, key, Map.of(), "", 0, List.of(0), tuples, "", true),
                events,
                "",
                true);
    }

    /** @param big null = unchanged by the update */
    private static Tuple row(Object id, String v, @Nullable String big) {
        byte[] bytes = (id + v + (big == null ? "" : big)).getBytes(StandardCharsets.UTF_8);
        int idEnd = String.valueOf(id).length();
        int vEnd = idEnd + v.length();
        return Tuple.of(bytes, new int[] {0, idEnd, idEnd, v.length(), vEnd, big == null ? -2 : bytes.length - vEnd});
    }

    private void changed(ChangeEvent event, byte[] keyBefore) {
        String id = JsonSlice.of(event.key()).member("id").text();
        touched.changed(
                event,
                keyBefore,
                table,
                event.action() == Action.DELETE ? null : row(id, "new", event.unchanged().length == 0 ? "sent" : null));
    }

    private String latest(int id) {
        return new String(
                touched.evaluate(rows(id)).orElseThrow().latest().get(0).record(), StandardCharsets.UTF_8);
    }

    private void updatedInPart(int id, String v, int xid) {
        touched.changed(event(Action.UPDATE, key(id), BIG, xid), NONE, table, row(id, v, null));
    }

    private void evaluated(int count, Object... latest) {
        TouchedKeys.Evaluated evaluated = touched.evaluate(rows(1, 2, 3, 4)).orElseThrow();
        assertThat(evaluated.count()).isEqualTo(count);
        assertThat(evaluated.latest().stream().map(ChangeEvent::key))
                .containsExactly(Arrays.stream(latest).map(TouchedKeysTest::key).toArray(byte[][]::new));
    }

    @Test
    void shouldOmitRowsThatAreGone() {
        changed(event(Action.UPDATE, key(1), NONE, SEEN), NONE);
        changed(event(Action.DELETE, key(2), NONE, UNSEEN), NONE);
        changed(event(Action.UPDATE, key(9), NONE, UNSEEN), key(3));

        evaluated(4, 1, 4);
    }

    @Test
    void shouldCompleteARowWithAPartialEvent() {
        updatedInPart(1, "seen", SEEN);
        updatedInPart(3, "first", UNSEEN);
        updatedInPart(3, "last", UNSEEN + 1);

        evaluated(4, 1, 2, 3, 4);
        assertThat(latest(3)).isEqualTo("{\"id\":3,\"v\":\"last\",\"big\":\"large 3\"}");
    }

    @Test
    void shouldSendARowAsItsEventsTogetherHaveIt() {
        changed(event(Action.INSERT, key(3), NONE, UNSEEN), NONE);
        changed(event(Action.UPDATE, key(3), BIG, UNSEEN + 1), NONE);
        changed(event(Action.UPDATE, key(2), BIG, UNSEEN + 1), key(3));

        evaluated(4, 1, 2, 4);
        assertThat(latest(2)).isEqualTo("{\"id\":2,\"v\":\"new\",\"big\":\"sent\"}");
    }

    @Test
    void shouldEndAChunkWhoseRowsHaveGrownTooLarge() {
        for (int id = 2; id <= 3; id++) {
            updatedInPart(id, "x".repeat(300_000), UNSEEN);
        }

        evaluated(2, 1, 2);
    }

    @Test
    void shouldReadOnlyThoseRowsAgainForWhoseValuesItHadNoRoom() {
        for (int id = 20; id >= 3; id--) {
            updatedInPart(id, "x".repeat(1 << 20), UNSEEN);
        }

        evaluated(2, 1, 2);
        assertThat(touched.evaluate(rows(3))).isEmpty();
    }

    @Test
    void shouldNotTakeTheRowBeforeForTheOneThatGotItsKey() {
        changed(event(Action.DELETE, key(2), NONE, UNSEEN), NONE);
        touched.changed(event(Action.UPDATE, key(2), BIG, UNSEEN), key(7), table, row(2, "moved", null));
        updatedInPart(2, "again", UNSEEN);

        evaluated(1, 1);
    }

    /** Keys with replaced bytes may look equal without being so. */
    @Test
    void shouldReadRowsAgainWhoseKeyIsNotExact() {
        changed(event(Action.UPDATE, key("\"\ufffd\""), NONE, UNSEEN), NONE);

        assertThat(touched.evaluate(rows(1, "\"\ufffd\"", 3)).orElseThrow().count())
                .isEqualTo(1);
    }

    /** A transaction may update a whole table. */
    @Test
    void shouldReadAgainWhereMoreChangedThanItKeeps() {
        for (int i = 0; i < 100_000; i++) {
            changed(event(Action.UPDATE, key(1_000 + i), NONE, UNSEEN), NONE);
        }

        assertThat(touched.evaluate(rows(1))).isEmpty();
    }

    @Test
    void shouldLeaveOutAllThatATruncateTook() {
        touched.truncated(UNSEEN);
        evaluated(4);
    }
}
