package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupConfig;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The groups that a dead letter has passed through, whose transforms still hide columns of its event. Key {@code 25 |
 * stream id 4B | dead letter 8B} for their ids. Key {@code 25 | 0 4B | group id 8B} for the transform that stands for
 * a group after its deletion, because dead letters outlive their groups.
 */
public final class PassedGroupsTable {

    private static final int NO_STREAM = 0;

    private PassedGroupsTable() {}

    /** Returns the ids of the groups, the earliest first. */
    public static List<Integer> get(KeyReader reader, DeadLetter deadLetter) {
        byte[] value = reader.get(ColumnFamily.STATE, key(deadLetter));
        if (value == null) {
            return List.of();
        }
        ByteReader in = RowValue.read("row of passed groups", value);
        List<Integer> groups = in.list("groups", 1, () -> in.bounded("a group id", Integer.MAX_VALUE));
        in.finish();
        return groups;
    }

    /** An empty list removes the row. */
    public static void put(Transaction tx, DeadLetter deadLetter, List<Integer> groups) {
        ByteWriter out = RowValue.write(16).varint(groups.size());
        groups.forEach(out::varint);
        set(tx, key(deadLetter), out, groups.isEmpty());
    }

    /** An empty transform removes the row. */
    public static void keepTransform(Transaction tx, int groupId, byte[] transform) {
        set(tx, key(groupId), RowValue.write(transform.length + 1).raw(transform), transform.length == 0);
    }

    /** Returns the stored transforms of the groups that held the dead letter before the given one. */
    public static List<byte[]> transforms(KeyReader reader, DeadLetter deadLetter, int holder) {
        return Stream.concat(get(reader, deadLetter).stream(), Stream.of(deadLetter.origin()))
                .distinct()
                .filter(groupId -> groupId != holder)
                .map(groupId -> GroupTable.get(reader, groupId)
                        .map(row -> row.state().config().settings().get(GroupConfig.TRANSFORM_TAG))
                        .orElseGet(() -> keptTransform(reader, groupId)))
                .filter(transform -> transform.length > 0)
                .toList();
    }

    private static byte[] keptTransform(KeyReader reader, int groupId) {
        byte[] value = reader.get(ColumnFamily.STATE, key(groupId));
        return value == null
                ? new byte[0]
                : RowValue.read("row of a kept transform", value).rest();
    }

    private static void set(Transaction tx, byte[] key, ByteWriter value, boolean removes) {
        byte[] stored = tx.get(ColumnFamily.STATE, key);
        if (removes && stored != null) {
            tx.deleteKnown(ColumnFamily.STATE, key, stored);
        } else if (!removes && !Arrays.equals(stored, value.toBytes())) {
            tx.upsert(ColumnFamily.STATE, key, value.toBytes());
        }
    }

    private static byte[] key(DeadLetter deadLetter) {
        return RowKey.of(RowKey.PASSED_GROUPS, deadLetter.streamId(), deadLetter.number());
    }

    private static byte[] key(int groupId) {
        return RowKey.of(RowKey.PASSED_GROUPS, NO_STREAM, groupId);
    }
}
