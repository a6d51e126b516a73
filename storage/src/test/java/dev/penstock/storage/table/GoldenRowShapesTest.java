package dev.penstock.storage.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.storage.codec.GoldenFile;
import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Losses;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.MoveTask;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.SourceState.Phase;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Row values that the recorded log does not leave: other phases, starts and flags, extreme numbers. */
class GoldenRowShapesTest {

    private static final HexFormat HEX = HexFormat.of();

    private static final SourceState INTENT = new SourceState(
            "ä",
            7,
            "",
            "slot",
            "pub",
            Phase.INTENT,
            Integer.MAX_VALUE,
            SourcePosition.ORIGIN,
            false,
            new Lsn(-1),
            "",
            Integer.MIN_VALUE,
            Lsn.ZERO,
            "");

    private static final GroupState GROUP = new GroupState(
            9,
            "Gruppe ä",
            Integer.MAX_VALUE,
            Long.MAX_VALUE,
            127,
            128,
            16_384,
            1,
            2,
            3,
            4,
            -1,
            new GroupConfig.Builder()
                    .visibilityMillis(0)
                    .maxDeliveries(-1)
                    .ordering(GroupConfig.Ordering.KEY)
                    .mode(GroupConfig.Mode.ROWS)
                    .actions(List.of("gap"))
                    .where("日本")
                    .delayMillis(Long.MAX_VALUE)
                    .receiveWaitMillis(-1)
                    .hold(true)
                    .queue(new QueueConfig(Integer.MIN_VALUE, Long.MAX_VALUE, true))
                    .deadLetterGroup("tot")
                    .build(),
            new StartPosition.AtOffset(300),
            true,
            Long.MIN_VALUE,
            new Losses(Long.MAX_VALUE, -1),
            5,
            Long.MAX_VALUE,
            128,
            false,
            false,
            false);

    private static final TreeMap<String, String> TAGS = new TreeMap<>(Map.of("ä", "", "b", "日本"));

    private static final UnsettledMessage ONLY_OLD_HASH = new UnsettledMessage(
            5, State.READY, new LeaseRef(5, Long.MAX_VALUE, 3), 0, 1, -7, new KeyOrder(0, Long.MIN_VALUE, 0));

    private static final UnsettledMessage LONGEST = new UnsettledMessage(
            6,
            State.DELAYED,
            new LeaseRef(6, 1, Integer.MAX_VALUE),
            Long.MAX_VALUE,
            Integer.MAX_VALUE,
            Long.MAX_VALUE,
            Long.MIN_VALUE,
            new KeyOrder(-1, 1, Long.MAX_VALUE));

    private static final StreamState STREAM =
            new StreamState(7, "", 128, Long.MAX_VALUE, 1L << 40, -2, new Retention(1, Long.MAX_VALUE, 128));

    private static final BatchMetadata FACTS = new BatchMetadata(
            Long.MAX_VALUE,
            Integer.MAX_VALUE,
            127,
            Long.MAX_VALUE,
            -1,
            Long.MIN_VALUE,
            -5,
            Long.MAX_VALUE,
            List.of(0, 3, Integer.MAX_VALUE - 1),
            List.of());

    private static final BackfillState BACKFILL = new BackfillState(
            7,
            3,
            "ä",
            "",
            "日本",
            -1,
            BackfillState.Phase.FAILED,
            Long.MAX_VALUE,
            new byte[] {0, -1},
            Long.MIN_VALUE,
            128,
            -1,
            Long.MAX_VALUE,
            "weg");

    private static final List<MoveTask> MOVES = List.of(
            new MoveTask(9, Long.MAX_VALUE, "", 500, 128, MoveTask.Phase.RUNNING, 700, 12, 1, -1, Long.MAX_VALUE),
            new MoveTask(9, 1, "tot", -1, -1, MoveTask.Phase.FAILED, -1, Long.MIN_VALUE, 0, 5_000, 0));

    private static final AddedSource ADDED = new AddedSource(
            "crm",
            Long.MAX_VALUE,
            new SourceSetup("", "日本", "slot", "pub", List.of("ä", ""), "", "file", new byte[] {0, -1}));

    private static List<byte[]> keys() {
        return List.of(
                SourceTable.key(7),
                GroupTable.key(9),
                UnsettledTable.key(9, 10, 5),
                UnsettledTable.key(9, 10, 6),
                TagTable.key(9),
                StreamTable.key(7),
                BatchMetadata.key(7, Long.MAX_VALUE),
                BackfillTable.key(7, 3),
                MetaTable.progressKey(),
                MetaTable.countersKey(),
                MoveTable.key(9),
                AddedSourceTable.key("crm"),
                PausedSourceTable.key("main"),
                PublishedTable.key(7));
    }

    private static List<byte[]> values() {
        return List.of(
                SourceTable.encode(INTENT),
                GroupTable.encode(new GroupTable.Row(GROUP, 129)),
                UnsettledTable.encode(ONLY_OLD_HASH),
                UnsettledTable.encode(LONGEST),
                TagTable.encode(TAGS),
                StreamTable.encode(STREAM),
                FACTS.encode(),
                BackfillTable.encode(BACKFILL),
                MetaTable.encode(MetaTable.Progress.NONE),
                MetaTable.encode(new MetaTable.Counters(-1, 65_535, Integer.MAX_VALUE, 1)),
                MoveTable.encode(MOVES),
                AddedSourceTable.encode(ADDED),
                RowKey.NOTHING,
                PublishedTable.encode(List.of("public.ä", "")));
    }

    private static List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < keys().size(); i++) {
            lines.add(HEX.formatHex(keys().get(i)) + " = " + HEX.formatHex(values().get(i)));
        }
        return lines;
    }

    @Test
    void shouldWriteEveryShapeByteForByte() {
        GoldenFile.check("row-shapes-v1.txt", lines());
    }

    /** Regression: any byte but 1 was read as false. */
    @Test
    void shouldRefuseASourceWhoseFlagIsNeitherYesNorNo() {
        byte[] value = SourceTable.encode(INTENT);
        int flagAt = HEX.formatHex(value).indexOf("00ffffffffffffffff") / 2;
        assertThat(value[flagAt]).isZero();
        value[flagAt] = 2;
        InMemoryStore store = new InMemoryStore();
        store.write(new Changes().put(ColumnFamily.STATE, SourceTable.key(7), value));

        assertThatThrownBy(() -> SourceTable.all(store)).isInstanceOf(UnknownFormatException.class);
    }

    @Test
    void shouldReadEveryShape() {
        InMemoryStore store = new InMemoryStore();
        for (String line : GoldenFile.lines("row-shapes-v1.txt", GoldenRowShapesTest::lines)) {
            String[] words = line.split(" = ", 2);
            store.write(new Changes().put(ColumnFamily.STATE, HEX.parseHex(words[0]), HEX.parseHex(words[1])));
        }

        assertThat(SourceTable.all(store)).containsExactly(INTENT);
        assertThat(AddedSourceTable.all(store))
                .usingRecursiveFieldByFieldElementComparator()
                .containsExactly(ADDED);
        assertThat(PausedSourceTable.all(store)).containsExactly("main");
        assertThat(PublishedTable.get(store, 7)).containsExactly("public.ä", "");
        assertThat(GroupTable.all(store)).containsExactly(new GroupTable.Row(GROUP, 129));
        assertThat(TagTable.get(store, 9)).isEqualTo(TAGS);
        assertThat(MoveTable.of(store, 9)).isEqualTo(MOVES);
        assertThat(MoveTable.running(store)).containsExactly(MOVES.get(0));
        assertThat(StreamTable.all(store)).containsExactly(STREAM);
        assertThat(BackfillTable.all(store, 7)).containsExactly(BACKFILL);
        assertThat(BatchMetadata.floor(store, 7, Long.MAX_VALUE)).contains(FACTS);
        assertThat(MetaTable.progress(store)).isEqualTo(MetaTable.Progress.NONE);
        assertThat(MetaTable.counters(MetaTable.storedCounters(store)))
                .isEqualTo(new MetaTable.Counters(-1, 65_535, Integer.MAX_VALUE, 1));
        try (Cursor cursor = store.cursor(ColumnFamily.STATE, UnsettledTable.range(9, 10, 0))) {
            assertThat(UnsettledTable.at(cursor).message()).isEqualTo(ONLY_OLD_HASH);
            cursor.next();
            assertThat(UnsettledTable.at(cursor).message()).isEqualTo(LONGEST);
        }
    }
}
