package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnclaimedMessages;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The messages to queues that do not exist. Key {@code 35 | stream id 4B | name of the queue}. */
public final class UnclaimedTable {

    private static final int NAME_AT = 5;

    private UnclaimedTable() {}

    public static Optional<UnclaimedMessages> get(KeyReader reader, int streamId, String queue) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(streamId, queue)))
                .map(value -> decode(queue, value));
    }

    /** Returns them in order of name. */
    public static List<UnclaimedMessages> all(KeyReader reader, int streamId) {
        List<UnclaimedMessages> found = new ArrayList<>();
        try (Cursor cursor =
                reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.UNCLAIMED, streamId)))) {
            for (; cursor.isValid(); cursor.next()) {
                found.add(decode(RowKey.nameAt(cursor.key(), NAME_AT), cursor.value()));
            }
        }
        return found;
    }

    /** Returns the oldest of the messages that the stream still has, and that a new queue can get. */
    public static Optional<UnclaimedMessages> oldestKept(
            KeyReader reader, StreamState stream, Predicate<String> isNameOfGroup) {
        boolean releasesReceived = Feature.SHARED_DATABASES.isIn(
                MetaTable.counters(MetaTable.storedCounters(reader)).featureLevel());
        return all(reader, stream.id()).stream()
                .filter(messages -> messages.lastOffset() >= stream.earliest() && messages.canBeClaimed(isNameOfGroup))
                .filter(messages -> !releasesReceived
                        || receiver(reader, stream.id(), messages).isEmpty())
                .min(Comparator.comparingLong(UnclaimedMessages::firstOffset));
    }

    /** Every source of a database reads all its messages. Returns the other one whose stream has the queue of these. */
    public static Optional<SourceState> receiver(KeyReader reader, int streamId, UnclaimedMessages messages) {
        Optional<SourceState> own = SourceTable.get(reader, streamId);
        return messages.groupNames().stream()
                .flatMap(name -> GroupTable.idOf(reader, name).stream().boxed())
                .flatMap(id -> GroupTable.get(reader, id).stream())
                .map(GroupTable.Row::state)
                .filter(group -> group.streamId() != streamId && messages.areFor(group.name(), group.config()))
                .flatMap(group -> SourceTable.get(reader, group.streamId()).stream())
                .filter(source -> own.filter(source::readsDatabaseOf).isPresent())
                .findFirst();
    }

    public static void put(Transaction tx, int streamId, UnclaimedMessages messages) {
        ByteWriter out = RowValue.write(32)
                .varint(messages.firstOffset())
                .varint(messages.lastOffset())
                .varint(messages.count())
                .i64(messages.lastWallMillis());
        tx.upsert(ColumnFamily.STATE, key(streamId, messages.queue()), out.toBytes());
    }

    /** Removes the row, and returns what it had. */
    public static Optional<UnclaimedMessages> take(Transaction tx, int streamId, String queue) {
        Optional<UnclaimedMessages> found = get(tx, streamId, queue);
        if (found.isPresent()) {
            tx.deleteExisting(ColumnFamily.STATE, key(streamId, queue));
        }
        return found;
    }

    public static void deleteAll(Transaction tx, int streamId) {
        all(tx, streamId).forEach(row -> tx.deleteExisting(ColumnFamily.STATE, key(streamId, row.queue())));
    }

    private static UnclaimedMessages decode(String queue, byte[] value) {
        ByteReader in = RowValue.read("row of unclaimed messages", value);
        UnclaimedMessages messages = new UnclaimedMessages(queue, in.varint(), in.varint(), in.varint(), in.i64());
        in.finish();
        return messages;
    }

    private static byte[] key(int streamId, String queue) {
        byte[] name = queue.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(NAME_AT + name.length)
                .put(RowKey.of(RowKey.UNCLAIMED, streamId))
                .put(name)
                .array();
    }
}
