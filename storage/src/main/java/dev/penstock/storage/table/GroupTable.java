package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Losses;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Groups. Key {@code 05 | group id 4B}; and by name {@code 06 | name in UTF-8}, whose value is the id, 4B. */
public final class GroupTable {

    /** @param lowWatermark lowest unsettled offset, or the read position; stored, since finding it takes a walk */
    public record Row(GroupState state, long lowWatermark) {}

    /** The version of a row whose group has a row in {@link SettingsTable}. Other groups are spared that read. */
    private static final int WITH_SETTINGS = 2;

    private static final int FOLLOWS_TABLES = 1;
    private static final int ORDERS_MOVES = 2;
    private static final int GIVES_UP_TRUNCATES = 4;

    private GroupTable() {}

    /** Lowest offset that a group holds in the stream's log; {@link Long#MAX_VALUE} if none holds it. */
    public static long lowestHeld(KeyReader reader, int streamId) {
        return all(reader).stream()
                .filter(row -> row.state().streamId() == streamId
                        && row.state().config().holds(row.lowWatermark()))
                .mapToLong(Row::lowWatermark)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    public static byte[] key(int groupId) {
        return RowKey.of(RowKey.GROUP, groupId);
    }

    private static byte[] nameKey(String name) {
        return RowKey.ofName(RowKey.GROUP_NAME, name);
    }

    public static Optional<Row> get(KeyReader reader, int groupId) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(groupId)))
                .map(value -> decode(reader, groupId, value));
    }

    public static OptionalInt idOf(KeyReader reader, String name) {
        byte[] value = reader.get(ColumnFamily.STATE, nameKey(name));
        if (value == null) {
            return OptionalInt.empty();
        }
        ByteReader in = new ByteReader("group name row", value);
        int id = in.i32();
        in.finish();
        return OptionalInt.of(id);
    }

    /** All rows, by id. */
    public static List<Row> all(KeyReader reader) {
        List<Row> groups = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.GROUP)))) {
            for (; cursor.isValid(); cursor.next()) {
                groups.add(decode(reader, RowKey.intAt(cursor.key(), 1), cursor.value()));
            }
        }
        return groups;
    }

    public static void insertName(Transaction tx, String name, int groupId) {
        tx.insert(
                ColumnFamily.STATE,
                nameKey(name),
                new ByteWriter(4).i32(groupId).toBytes());
    }

    public static void deleteName(Transaction tx, String name) {
        tx.deleteExisting(ColumnFamily.STATE, nameKey(name));
    }

    public static byte[] encode(Row row) {
        GroupState group = row.state();
        ByteWriter out = new ByteWriter(128)
                .u8(group.config().settings().isEmpty() ? RowValue.VERSION : WITH_SETTINGS)
                .text(group.name())
                .varint(group.streamId())
                .varint(group.generation())
                .varint(group.planVersion())
                .varint(group.startOffset())
                .varint(group.readPosition())
                .varint(row.lowWatermark())
                .varint(group.leased())
                .varint(group.delayed())
                .varint(group.ready())
                .varint(group.blocked())
                .zigzag(group.createdWallMillis());
        ModelCodec.writeConfig(out, group.config());
        ModelCodec.writeStart(out, group.requestedStart());
        out.flag(group.paused())
                .zigzag(group.changedWallMillis())
                .varint(group.losses().atMost())
                .zigzag(group.losses().lastWallMillis())
                .varint(group.exhausted())
                .varint(group.redriven())
                .varint(group.deadLetters());
        int marks = (group.followsTables() ? FOLLOWS_TABLES : 0)
                | (group.ordersMoves() ? ORDERS_MOVES : 0)
                | (group.givesUpTruncates() ? GIVES_UP_TRUNCATES : 0);
        return (marks == 0 ? out : out.u8(marks)).toBytes();
    }

    private static Row decode(KeyReader reader, int groupId, byte[] value) {
        boolean hasSettings = value.length > 0 && value[0] == WITH_SETTINGS;
        ByteReader in =
                hasSettings ? new ByteReader("group row", value, 1, value.length) : RowValue.read("group row", value);
        String name = in.text();
        int streamId = in.bounded("a stream id", Integer.MAX_VALUE);
        long generation = in.varint();
        long planVersion = in.varint();
        long startOffset = in.varint();
        long readPosition = in.varint();
        long lowWatermark = in.varint();
        long leased = in.varint();
        long delayed = in.varint();
        long ready = in.varint();
        long blocked = in.varint();
        long createdWallMillis = in.zigzag();
        GroupConfig config = ModelCodec.readConfig(in);
        StartPosition start = ModelCodec.readStart(in);
        boolean paused = in.flag("pause of a group");
        long changedWallMillis = in.zigzag();
        Losses losses = new Losses(in.varint(), in.zigzag());
        long exhausted = in.varint();
        long redriven = in.varint();
        long deadLetters = in.varint();
        int marks = in.remaining() > 0
                ? in.bounded("the marks of a group", FOLLOWS_TABLES | ORDERS_MOVES | GIVES_UP_TRUNCATES)
                : 0;
        in.finish();
        GroupState state = new GroupState(
                groupId,
                name,
                streamId,
                generation,
                planVersion,
                startOffset,
                readPosition,
                leased,
                delayed,
                ready,
                blocked,
                createdWallMillis,
                hasSettings ? config.withSettings(settings(reader, groupId, in)) : config,
                start,
                paused,
                changedWallMillis,
                losses,
                exhausted,
                redriven,
                deadLetters,
                (marks & FOLLOWS_TABLES) != 0,
                (marks & ORDERS_MOVES) != 0,
                (marks & GIVES_UP_TRUNCATES) != 0);
        return new Row(state, lowWatermark);
    }

    private static TaggedFields settings(KeyReader reader, int groupId, ByteReader row) {
        TaggedFields settings = SettingsTable.get(reader, SettingsTable.ofGroup(groupId));
        if (settings.isEmpty()) {
            throw row.failure("expected a row with the settings of group " + groupId);
        }
        return settings;
    }
}
