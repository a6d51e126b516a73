package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.UnsettledMessage;
import org.jspecify.annotations.Nullable;

/**
 * Unsettled messages. Key {@code 07 | group id 4B | generation 8B | offset 8B}: a seek or delete voids all rows of the
 * generation at once, and a sweep removes them.
 */
public final class UnsettledTable {

    /** Message with its stored value, which the next change passes on as known. */
    public record Stored(UnsettledMessage message, byte[] value) {

        /** Whether {@link ErrorTable} has a row for it. */
        public boolean hasError() {
            return (value[FLAGS_AT] & HAS_ERROR) != 0;
        }

        /** Whether a lease of the message has run out since the cluster has {@link Feature#EXPIRY_FLAG}. */
        public boolean hasExpired() {
            return (value[FLAGS_AT] & HAS_EXPIRED) != 0;
        }

        /** Whether an earlier receiver has acknowledged the message during its present lease. */
        public boolean isDone() {
            return (value[FLAGS_AT] & IS_DONE) != 0;
        }

        /** Returns the flags that are no part of the message, and stay when it changes. */
        private int marks() {
            return value[FLAGS_AT] & (HAS_ERROR | HAS_EXPIRED | IS_DONE);
        }
    }

    /** After the version and the state. */
    private static final int FLAGS_AT = 2;

    private static final int HAS_KEY = 1;
    private static final int HAS_OLD_KEY = 2;
    private static final int HAS_SUBJECT = 4;
    /** Flag of a message with several deliveries: the time from the first to the last one ends the row. */
    private static final int HAS_LAST_DELIVERY = 8;

    /** Spares the acknowledgement of a message without an error the search for its row. */
    private static final int HAS_ERROR = 16;

    private static final int HAS_THIRD_KEY = 32;
    private static final int HAS_EXPIRED = 64;

    /** The last free flag. A further one needs a new version of the row. */
    private static final int IS_DONE = 128;

    private UnsettledTable() {}

    public static byte[] key(int groupId, long generation, long offset) {
        return RowKey.of(RowKey.UNSETTLED, groupId, generation, offset);
    }

    public static @Nullable Stored get(KeyReader reader, int groupId, long generation, long offset) {
        byte[] value = reader.get(ColumnFamily.STATE, key(groupId, generation, offset));
        return value == null ? null : new Stored(decode(offset, value), value);
    }

    /** Key range of all groups. */
    public static KeyRange all() {
        return KeyRange.within(RowKey.of(RowKey.UNSETTLED), RowKey.of(RowKey.UNSETTLED));
    }

    /** Key range of the generation from the offset on. */
    public static KeyRange range(int groupId, long generation, long fromOffset) {
        return KeyRange.within(
                RowKey.of(RowKey.UNSETTLED, groupId, generation), key(groupId, generation, Math.max(0, fromOffset)));
    }

    /** Key range of the offsets from one to below another. */
    public static KeyRange range(int groupId, long generation, long fromOffset, long below) {
        return new KeyRange(
                key(groupId, generation, Math.clamp(fromOffset, 0, below)), key(groupId, generation, below));
    }

    /** Row under a cursor over {@link #range}. */
    public static Stored at(Cursor cursor) {
        byte[] value = cursor.value();
        return new Stored(decode(RowKey.longAt(cursor.key(), 13), value), value);
    }

    /** Inserts a message at or after the read position, where no row can exist. */
    public static void insert(Transaction tx, int groupId, long generation, UnsettledMessage message) {
        tx.insertKnownAbsent(ColumnFamily.STATE, key(groupId, generation, message.offset()), encode(message));
    }

    public static void update(Transaction tx, int groupId, long generation, Stored prior, UnsettledMessage next) {
        tx.updateKnown(
                ColumnFamily.STATE,
                key(groupId, generation, next.offset()),
                prior.value(),
                encode(next, prior.marks()));
    }

    /** Stores the last error of a message, and returns its row as it is afterwards. */
    public static Stored putError(Transaction tx, int groupId, long generation, Stored prior, String error) {
        Stored flagged = mark(tx, groupId, generation, prior, HAS_ERROR);
        ErrorTable.put(tx, ErrorTable.key(groupId, generation, prior.message().offset()), error);
        return flagged;
    }

    /** Notes that a lease of the message has run out, and returns its row as it is afterwards. */
    public static Stored markExpired(Transaction tx, int groupId, long generation, Stored prior) {
        return mark(tx, groupId, generation, prior, HAS_EXPIRED);
    }

    /** Notes that the message is to be settled when its lease ends. */
    public static void markDone(Transaction tx, int groupId, long generation, Stored prior) {
        mark(tx, groupId, generation, prior, IS_DONE);
    }

    private static Stored mark(Transaction tx, int groupId, long generation, Stored prior, int flag) {
        UnsettledMessage message = prior.message();
        Stored flagged = new Stored(message, encode(message, prior.marks() | flag));
        tx.updateKnown(ColumnFamily.STATE, key(groupId, generation, message.offset()), prior.value(), flagged.value());
        return flagged;
    }

    public static void delete(Transaction tx, int groupId, long generation, Stored prior) {
        tx.deleteKnown(
                ColumnFamily.STATE, key(groupId, generation, prior.message().offset()), prior.value());
        if (prior.hasError()) {
            ErrorTable.delete(
                    tx, ErrorTable.key(groupId, generation, prior.message().offset()));
        }
    }

    public static byte[] encode(UnsettledMessage message) {
        return encode(message, 0);
    }

    private static byte[] encode(UnsettledMessage message, int marks) {
        KeyOrder order = message.order();
        int flags = (order.key() != 0 ? HAS_KEY : 0)
                | (order.oldKey() != 0 ? HAS_OLD_KEY : 0)
                | (order.subject() != 0 ? HAS_SUBJECT : 0)
                | (message.lastDeliveredWallMillis() != message.firstDeliveredWallMillis() ? HAS_LAST_DELIVERY : 0)
                | marks
                | (order.thirdKey() != 0 ? HAS_THIRD_KEY : 0);
        ByteWriter out = RowValue.write(48)
                .u8(message.state().code())
                .u8(flags)
                .varint(message.lease().leaseIndex())
                .varint(message.lease().leaseOrdinal())
                .varint(message.dueMillis())
                .varint(message.deliveries())
                .zigzag(message.firstDeliveredWallMillis());
        for (long hash : new long[] {order.key(), order.oldKey(), order.subject(), order.thirdKey()}) {
            if (hash != 0) {
                out.i64(hash);
            }
        }
        if ((flags & HAS_LAST_DELIVERY) != 0) {
            out.zigzag(message.lastDeliveredWallMillis() - message.firstDeliveredWallMillis());
        }
        return out.toBytes();
    }

    private static UnsettledMessage decode(long offset, byte[] value) {
        ByteReader in = RowValue.read("unsettled row", value);
        int state = in.u8();
        if (state < 1 || state > 4) {
            throw new UnknownFormatException("state of an unsettled message", state, "1 to 4");
        }
        int flags = in.u8();

        long leaseIndex = in.varint();
        int leaseOrdinal = in.bounded("a lease ordinal", Integer.MAX_VALUE);
        long dueMillis = in.varint();
        int deliveries = in.bounded("a delivery count", Integer.MAX_VALUE);
        long firstDelivered = in.zigzag();
        KeyOrder order = flags == 0
                ? KeyOrder.NONE
                : new KeyOrder(
                        (flags & HAS_KEY) != 0 ? in.i64() : 0,
                        (flags & HAS_OLD_KEY) != 0 ? in.i64() : 0,
                        (flags & HAS_SUBJECT) != 0 ? in.i64() : 0,
                        (flags & HAS_THIRD_KEY) != 0 ? in.i64() : 0);
        long lastDelivered = (flags & HAS_LAST_DELIVERY) != 0 ? firstDelivered + in.zigzag() : firstDelivered;
        in.finish();
        return new UnsettledMessage(
                offset,
                UnsettledMessage.State.ofCode(state),
                new LeaseRef(offset, leaseIndex, leaseOrdinal),
                dueMillis,
                deliveries,
                firstDelivered,
                lastDelivered,
                order);
    }
}
